package dev.heddle.harness.world;

import dev.heddle.harness.invariant.Deadlock;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.world.delivery.Node;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A handler, a pool's job or a shutdown hook that waits without a timeout.
 *
 * @param place the source line at which the job waits, or else the name of its thread
 * @param method the application's method that waits, or else the name of its thread
 * @param sinceNanos the simulated time at which the wait began
 * @param awaitsWork true for a loop that waits for its next piece of work, such as a connection
 */
public record BlockedJob(Node node, String place, String method, long sinceNanos, boolean awaitsWork) {
    /** The simulated time after which a wait is suspicious, even though timers might still end it. */
    public static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Returns the question whether the job is meant to wait indefinitely. */
    public Violation question() {
        return new Violation(Deadlock.INVARIANT, List.of(node.name()), "blocked@" + method,
                "a handler or shutdown hook of "
                        + node.name() + " is blocked indefinitely at " + place + "; add a timeout, or end the wait")
                .showing(place);
    }
}
