package dev.heddle.harness.search.determinism;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleException;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A check that a random execution, saved as a schedule, replays strictly and with the same steps. */
public final class RoundTrip implements AutoCloseable {
    private final Header header;
    private final Coordinator search;
    private final Replayer replayer;

    /** @param header the header of the saved schedules, which holds the search's seed */
    public RoundTrip(Target target, List<Invariant> invariants, RunOptions options, Header header) {
        this.header = header;
        search = new Coordinator(target, invariants, options);
        replayer = new Replayer(target, invariants, options);
    }

    /** Runs an execution and its replay. Returns their first difference in one line, or empty if there is none. */
    public Optional<String> difference(long number, FuzzSettings settings) {
        List<String> steps = new ArrayList<>();
        Outcome outcome =
                new NumberedExecution(header.seed(), number).run(search, settings, recording(steps));
        String text = ScheduleFormat.write(
                new Schedule(header.withSeed(search.world().seed()), search.events()), List.of());
        List<String> replayed = new ArrayList<>();
        Outcome again;
        try {
            again = replayer.strict(ScheduleFormat.parse(text, "schedule", Faults.VOCABULARY), recording(replayed))
                    .outcome();
        } catch (ScheduleException unreadable) {
            return Optional.of("the schedule cannot be read: " + unreadable.getMessage());
        }
        if (again instanceof Outcome.Diverged diverged) {
            return Optional.of("the replay diverges: " + diverged.divergence());
        }
        // A replay may run slightly longer, because a schedule's end time is rounded.
        for (int i = 0; i < steps.size(); i++) {
            String other = i < replayed.size() ? replayed.get(i) : "the end";
            if (!other.equals(steps.get(i))) {
                return Optional.of("step " + (i + 1) + " is " + steps.get(i) + ", but in the replay it is " + other);
            }
        }
        return outcome instanceof Outcome.Violated && !outcome.equals(again)
                ? Optional.of("the execution ends with " + outcome + ", but the replay ends with " + again)
                : Optional.empty();
    }

    /** Returns a listener that adds a line for each step. It omits preemptions, which are steps only in a replay. */
    private static StepListener recording(List<String> steps) {
        return (action, world) -> {
            Event event = At.plain(action.toEvent());
            if (!(event instanceof Preempt)) {
                steps.add("'" + event.line() + "' at " + Form.seconds(world.nowNanos() - World.EPOCH_NANOS));
            }
        };
    }

    /** Returns a number that changes with each step; see {@link Coordinator#heartbeat}. */
    public long heartbeat() {
        return search.heartbeat() + replayer.coordinator().heartbeat();
    }

    @Override
    public void close() {
        search.close();
        replayer.close();
    }
}
