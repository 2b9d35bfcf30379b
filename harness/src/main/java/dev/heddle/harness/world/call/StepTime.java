package dev.heddle.harness.world.call;

import dev.heddle.harness.world.delivery.Pending;
import java.util.Optional;

/**
 * The position of a step in an execution. Times count from the beginning of the execution.
 *
 * @param beforeNanos a time shortly before the step at which a fault can be injected
 * @param due the message, timer or task that was due next when the step began
 */
public record StepTime(long number, long nanos, long beforeNanos, Optional<Pending> due) {}
