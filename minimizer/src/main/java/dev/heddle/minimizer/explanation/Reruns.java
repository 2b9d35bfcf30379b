package dev.heddle.minimizer.explanation;

import dev.heddle.harness.event.Action;
import dev.heddle.harness.event.At;
import dev.heddle.harness.failure.HookError;
import dev.heddle.harness.fault.End;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.harness.world.World;
import java.util.List;

/** Runs variants of a failing schedule. Its budget counts steps, so that a story does not depend on the machine. */
final class Reruns {
    private static final long MAX_STEPS = 1_000_000;
    /** The cost of starting an execution, in steps. */
    private static final long START_STEPS = 10_000;
    /** A variant in simulated time runs this much longer, because its violation may only come later. */
    private static final long OVERTIME_NANOS = 30_000_000_000L;

    private final Replays replays;
    private final Header header;
    private final Violation violation;
    private long steps;

    Reruns(Replays replays, Header header, Violation violation) {
        this.replays = replays;
        this.header = header;
        this.violation = violation;
    }

    /** Returns true if a variant has no violation at all. Returns false once the budget is used up. */
    boolean pass(List<Event> events) {
        return pass(events, "", 0);
    }

    /** @param setting the path of a setting that is prolonged to {@code nanos}, or an empty text */
    boolean pass(List<Event> events, String setting, long nanos) {
        steps += START_STEPS;
        try {
            return steps < MAX_STEPS && replays.run(withOvertime(events, 2 * nanos), new StepListener() {
                @Override
                public void begins(World world) {
                    world.log().notes().begin(!setting.isEmpty(), setting);
                }

                @Override
                public void stepped(Action action, World world) {
                    world.log().notes().take();
                    steps++;
                }
            }) instanceof Outcome.Passed;
        } catch (HookError failed) {
            return false;
        }
    }

    private Schedule withOvertime(List<Event> events, long nanos) {
        return new Schedule(header, events.stream().map(event -> At.plain(event) instanceof End
                ? new At(event.atNanos() + OVERTIME_NANOS + nanos, new End())
                : event).toList());
    }

    Sentences describe(List<Event> events) {
        AnnotatedExecution execution = new AnnotatedExecution(replays.monitor(violation.invariant()));
        replays.run(new Schedule(header, events), execution);
        return new Sentences(execution, violation);
    }
}
