package dev.heddle.harness.world.delivery;

import java.time.Duration;

/**
 * A timer or a delayed task whose work a short execution may never reach.
 *
 * @param name the kind of work, which is the same on all nodes and for each firing
 * @param delayNanos the time from its arming to its firing
 */
public record SlowTimer(Endpoint owner, String name, long delayNanos, long dueNanos) {
    private static final long MIN_NANOS = Duration.ofSeconds(10).toNanos();
    /** The longest delay. Libraries use longer ones to say "never". */
    private static final long MAX_NANOS = Duration.ofDays(31).toNanos();

    static boolean isSlow(long delayNanos) {
        return delayNanos >= MIN_NANOS && delayNanos <= MAX_NANOS;
    }
}
