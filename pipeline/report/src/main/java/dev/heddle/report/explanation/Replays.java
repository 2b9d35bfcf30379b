package dev.heddle.report.explanation;

import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.schedule.Schedule;

/** The interface through which a narrator runs a schedule and its variants. */
public interface Replays {
    /** Replays a schedule, and skips the events that are not possible. */
    Outcome run(Schedule schedule, StepListener listener);

    /** Replays a schedule with a violation that is known, so that no reference has to run again. */
    default Outcome repeat(Schedule schedule, Violation violation, StepListener listener) {
        return run(schedule, listener);
    }

    /** Returns a new monitor for an invariant, which exposes the values that it reads. */
    default Monitor monitor(String invariant) {
        return (cluster, acted) -> null;
    }

    /** Returns true for an invariant that demands progress within some time. */
    default boolean hasDeadline(String invariant) {
        return false;
    }

    /** Returns true if a schedule runs in full, and all its checks hold. */
    default boolean passes(Schedule schedule, StepListener listener) {
        return run(schedule, listener) instanceof Outcome.Passed;
    }
}
