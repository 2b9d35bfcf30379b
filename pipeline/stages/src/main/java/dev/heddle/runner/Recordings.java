package dev.heddle.runner;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.trace.ExecutionRecord;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.explanation.Narrator;
import java.lang.ref.SoftReference;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A cache of recorded replays, so that a schedule's explanation, hashes, trace and report page share one replay. */
public final class Recordings {
    private final ResolvedTarget target;
    /** The references are soft, because a run may have more failures than there is memory for their steps. */
    private final Map<Schedule, SoftReference<Entry>> entries = new ConcurrentHashMap<>();

    /**
     * A recorded replay.
     *
     * @param annotated true if the replay also took notes for an explanation
     */
    public record Entry(ExecutionRecord steps, Outcome outcome, boolean annotated) {}

    public Recordings(ResolvedTarget target) {
        this.target = target;
    }

    public ResolvedTarget target() {
        return target;
    }

    /**
     * Returns the recording of a schedule, and replays the schedule if there is none.
     *
     * @throws UncontrolledException if a handler hangs
     */
    public Entry of(Schedule schedule) {
        Entry entry = cached(schedule);
        if (entry == null) {
            Replay.Result result = target.record(schedule);
            entry = new Entry(Objects.requireNonNull(result.record()), result.outcome(), false);
            entries.put(key(schedule), new SoftReference<>(entry));
        }
        return entry;
    }

    /**
     * Explains a violation, and keeps the steps that were recorded for the explanation.
     *
     * @param onRecorded runs on another thread as soon as these steps are kept, if they are complete
     */
    public Explanation explain(Schedule schedule, Violation violation, Map<Schedule, Long> passed, RunControl control,
            Runnable onRecorded) {
        return target.explanation(schedule, violation, passed, new Narrator.Requester() {
            @Override
            public boolean isInterrupted() {
                return control.stopRequested();
            }

            @Override
            public void recorded(ExecutionRecord steps, Outcome outcome) {
                // In asynchronous time, the narrator's replay continues after the schedule has ended.
                if (schedule.header().timing().simulated()) {
                    entries.putIfAbsent(key(schedule), new SoftReference<>(new Entry(steps, outcome, true)));
                }
                onRecorded.run();
            }
        });
    }

    /** Returns true if a schedule's recording was made for its explanation. */
    public boolean isAnnotated(Schedule schedule) {
        Entry entry = cached(schedule);
        return entry != null && entry.annotated;
    }

    /** Discards the recording of a schedule. */
    public void discard(Schedule schedule) {
        entries.remove(key(schedule));
    }

    private @Nullable Entry cached(Schedule schedule) {
        SoftReference<Entry> reference = entries.get(key(schedule));
        return reference == null ? null : reference.get();
    }

    private static Schedule key(Schedule schedule) {
        return new Schedule(schedule.header().withViolation(""), schedule.events());
    }
}
