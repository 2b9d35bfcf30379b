package dev.heddle.harness.inject.command;

import dev.heddle.harness.invariant.Reply;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The load that a scenario states, and the recovery that it expects under that load.
 *
 * @param rate the requests per second
 * @param ramp the time in which the load rises to that rate
 */
public record StatedLoad(int rate, Duration ramp, RecoveryGoal goal) {
    /**
     * The settings of {@code recovers-under-load}.
     *
     * @param deadline the time after the last fault by which the system must serve its load again
     * @param timeout the time after which a reply is of no use to its client
     * @param serves accepts the successful replies; if it is empty, they are learned from the time without faults
     * @param isExplicit true if the scenario has set these values, so that a pass needs a verdict on them
     */
    public record RecoveryGoal(Duration deadline, Duration timeout, Optional<Predicate<Reply>> serves,
            boolean isExplicit) {}
}
