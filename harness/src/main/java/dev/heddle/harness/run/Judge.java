package dev.heddle.harness.run;

import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.world.load.LoadGenerator;
import java.util.List;
import java.util.Optional;

/**
 * An extension's part in the executions of one {@link Coordinator}. An empty result means that the schedule or the
 * execution is not this judge's concern.
 */
public interface Judge {
    /** Runs a schedule that is a {@linkplain Schedule#isScript script}. The outcome leaves out the findings. */
    default Optional<Outcome> play(Schedule script, StepListener listener) {
        return Optional.empty();
    }

    /** Returns the gate for a load that has just begun. */
    default Optional<LoadGate> watch(LoadGenerator.Flow load) {
        return Optional.empty();
    }

    /** Returns the findings of the last execution, which has passed. This may run further executions. */
    default List<Finding> findings() {
        return List.of();
    }

    /** Examines a replay that has just passed. Returns a divergence if it has tested nothing. */
    default Optional<Divergence> examinePass(Schedule schedule) {
        return Optional.empty();
    }

    /** Returns the schedules that take the place of a script whose replay has just shown no violation. */
    default List<Schedule> variants(Schedule script) {
        return List.of();
    }
}
