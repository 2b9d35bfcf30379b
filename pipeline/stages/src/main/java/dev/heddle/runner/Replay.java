package dev.heddle.runner;

import dev.heddle.harness.inject.command.SentRequests;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.coverage.Caveats;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.run.replay.Retiming;
import dev.heddle.harness.run.trace.ExecutionRecord;
import dev.heddle.harness.run.trace.ExecutionRecorder;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.harness.search.watchdog.Heartbeat;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.minimizer.engine.TraceFormatter;
import dev.heddle.report.explanation.Explanation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A replay of one schedule, on a separate thread.
 *
 * @param lenient true to skip events that are not possible
 * @param times the number of runs, which must all agree
 * @param recorded true to record the steps of the first run
 */
public record Replay(Schedule schedule, boolean lenient, int times, boolean recorded) {
    /**
     * The result of a replay.
     *
     * @param skippedEvents the 1-based numbers of the events that were not possible
     * @param deliveries the number of deliveries in the first run
     * @param record the steps of the first run, or null if they were not recorded
     * @param executed the events of the first run, or null if it hung
     * @param differing the number of the earliest run that differs from run 1, or 0
     * @param questions the questions that the first run has gone past
     */
    public record Result(
            Outcome outcome,
            List<Integer> skippedEvents,
            long deliveries,
            @Nullable ExecutionRecord record,
            @Nullable Schedule executed,
            int differing,
            Caveats caveats,
            List<Finding> questions) {
        /** Returns the result for a target that showed uncontrolled behavior before anything was recorded. */
        public static Result rejected(Outcome.Unsupported outcome, long deliveries) {
            return new Result(outcome, List.of(), deliveries, null, null, 0, new Caveats(Set.of()), List.of());
        }

        private Result differing(int run) {
            return new Result(outcome, skippedEvents, deliveries, record, executed, run, caveats, questions);
        }

        /** Returns a note if the schedule was recorded with different server versions, or an empty list otherwise. */
        public List<String> otherServers() {
            return executed == null ? List.of() : caveats.otherVersions(executed.header().servers());
        }

        /** Explains the violation, if there is one. */
        public Explanation explanation(ResolvedTarget target) {
            return outcome instanceof Outcome.Violated end
                    ? target.explanation(Objects.requireNonNull(executed), end.violation(), Map.of())
                    : Explanation.NONE;
        }

        /** Returns the number of events that were not possible. */
        public int skipped() {
            return skippedEvents.size();
        }
    }

    /** Returns a single replay that ends at the first event that is not possible. */
    public static Replay strict(Schedule schedule) {
        return new Replay(schedule, false, 1, false);
    }

    /** Returns a single replay that skips the events that are not possible. */
    public static Replay lenient(Schedule schedule) {
        return new Replay(schedule, true, 1, false);
    }

    /** Returns a strict replay that records its steps. */
    public static Replay recording(Schedule schedule) {
        return new Replay(schedule, false, 1, true);
    }

    /**
     * Runs the replay. If a handler hangs, the outcome is {@code Unsupported}, and the handler's thread is abandoned.
     *
     * @param invariants ids of the invariants to check
     */
    public Result run(Target target, List<String> invariants) {
        return run(target, invariants, trace -> {});
    }

    /**
     * Replays the schedule, and provides a trace even if the scenario has an error.
     *
     * @param failed receives the text of the trace file before the error is thrown
     */
    public Result run(Target target, List<String> invariants, Consumer<String> failed) {
        ExecutionRecorder recorder = new ExecutionRecorder();
        Heartbeat heartbeat = new Heartbeat();
        try {
            return HangGuard.replaying(schedule, () -> replay(target, invariants, heartbeat, recorder), heartbeat);
        } catch (UncontrolledException hung) {
            return Result.rejected(new Outcome.Unsupported(hung.behavior()), heartbeat.deliveries());
        } catch (HookError error) {
            failed.accept(TraceFormatter.text(schedule.header(),
                    ("The execution ends with an error: " + error.getMessage()).lines().toList(), recorder.record()));
            throw error;
        }
    }

    private Result replay(Target target, List<String> invariants, Heartbeat heartbeat, ExecutionRecorder recorder) {
        try (Replayer replayer = new Replayer(
                target, target.invariants(invariants), RunOptions.of(schedule.header()))) {
            heartbeat.of(replayer.coordinator());
            Result first = once(replayer, recorder);
            for (int i = 2; i <= times; i++) {
                if (!same(first, once(replayer, new ExecutionRecorder()))) {
                    return first.differing(i);
                }
            }
            return first;
        }
    }

    private Result once(Replayer replayer, ExecutionRecorder recorder) {
        StepListener listener = listener(recorder);
        Replayer.Result byTime = lenient ? replayer.lenient(schedule, listener) : replayer.strict(schedule, listener);
        if (!replayer.mayHaveMissedCalls(schedule, byTime.outcome())) {
            return resultOf(replayer, byTime, recorder);
        }
        ExecutionRecorder second = new ExecutionRecorder();
        return resultOf(replayer, replayer.followingCalls(schedule, lenient, listener(second)), second);
    }

    private static void remarkOnObsoleteCommand(Coordinator coordinator) {
        new SentRequests(coordinator.world(), coordinator.target().workload().catalog()).obsoleteCommand()
                .ifPresent(kind -> coordinator.world().port().remark(new Remark(Remark.Topic.OBSOLETE_COMMAND, kind)));
    }

    private StepListener listener(ExecutionRecorder recorder) {
        return recorded ? recorder : StepListener.NONE;
    }

    private Result resultOf(Replayer replayer, Replayer.Result result, ExecutionRecorder recorder) {
        remarkOnObsoleteCommand(replayer.coordinator());
        World world = replayer.coordinator().world();
        List<Event> executed = replayer.coordinator().events();
        if (Retiming.namedFaults(schedule).isEmpty()) {
            // A schedule that goes by time alone is reported as it was written.
            executed = executed.stream().map(At::withoutCall).toList();
        }
        return new Result(result.outcome(), result.skippedEvents(), world.deliveries(),
                recorded ? recorder.record() : null, new Schedule(schedule.header(), executed), 0,
                new Caveats(world.port().takeRemarks()), replayer.checker().questions());
    }

    private static boolean same(Result a, Result b) {
        return a.outcome().sameAs(b.outcome())
                && a.deliveries() == b.deliveries()
                && a.skippedEvents().equals(b.skippedEvents())
                && (a.record() == null || (b.record() != null && a.record().sameAs(b.record())));
    }
}
