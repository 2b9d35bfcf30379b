package dev.heddle.harness.run.replay;

import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.check.Checker;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Similarity;
import java.util.List;

/** A runner that replays schedules of one target. */
public final class Replayer implements AutoCloseable {
    /**
     * The result of a replay.
     *
     * @param skippedEvents the 1-based schedule positions of events that were not possible; empty for a strict
     *     replay
     */
    public record Result(Outcome outcome, List<Integer> skippedEvents) {
        public int skipped() {
            return skippedEvents.size();
        }
    }

    /** Thrown if a schedule names a node that the target does not have. */
    public static final class UnknownNodeException extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;
        private final int event;
        private final String hint;

        UnknownNodeException(int event, String name, List<String> known) {
            super("event " + event + ": unknown node '" + name + "' (known nodes: " + String.join(", ", known)
                    + "); the 'nodes' header sets the node count");
            this.event = event;
            hint = Similarity.hint(name, known);
        }

        /** Returns the event's 1-based position in the schedule. */
        public int event() {
            return event;
        }

        /** Returns a hint that suggests the most similar name, to append to the message. */
        public String hint() {
            return hint;
        }
    }

    private final Coordinator coordinator;
    private final Checker checker;

    /** @param header the header of all schedules to replay, with their network and timing */
    public Replayer(Target target, List<Invariant> invariants, Header header) {
        this(target, invariants, RunOptions.of(header));
    }

    /** @param options the run options; their limits are ignored */
    public Replayer(Target target, List<Invariant> invariants, RunOptions options) {
        coordinator = new Coordinator(target, invariants, options.withMaxDeliveries(Long.MAX_VALUE));
        checker = new Checker(coordinator);
    }

    /** Replays a schedule exactly. Stops at the first violation or divergence. */
    public Result strict(Schedule schedule, StepListener listener) {
        return run(schedule, ScheduleReplay.strict(schedule.events()), listener);
    }

    /** Replays a schedule and skips events that are not possible. Stops at the first violation. */
    public Result lenient(Schedule schedule, StepListener listener) {
        Result result = run(schedule, ScheduleReplay.lenient(schedule.events()), listener);
        // Only a script diverges here, because none of its lines can be skipped.
        return result.outcome instanceof Outcome.Diverged diverged
                ? new Result(new Outcome.Passed(), List.of(diverged.divergence().event()))
                : result;
    }

    private Result run(Schedule schedule, ScheduleReplay replay, StepListener listener) {
        checkNames(schedule, coordinator.target().nodes());
        Outcome outcome = checker.replay(schedule, replay, listener);
        return new Result(replay.finish(outcome, coordinator.world().preemptions()), replay.skipped());
    }

    /** Returns the coordinator, for watchdogs and to read the executed events. */
    public Coordinator coordinator() {
        return coordinator;
    }

    /** Returns the checker, for replays with another strategy. */
    public Checker checker() {
        return checker;
    }

    /**
     * Checks that a schedule names only nodes of the target.
     *
     * @throws UnknownNodeException if it does not; the message names the event
     */
    public static void checkNames(Schedule schedule, List<String> nodes) {
        int number = 0;
        for (Event event : schedule.events()) {
            number++;
            for (String name : event.nodes()) {
                if (!nodes.contains(name)) {
                    throw new UnknownNodeException(number, name, nodes);
                }
            }
        }
    }

    @Override
    public void close() {
        coordinator.close();
    }
}
