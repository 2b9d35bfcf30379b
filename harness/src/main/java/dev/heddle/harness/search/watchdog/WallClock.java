package dev.heddle.harness.search.watchdog;

/**
 * The engine's only access to the system clock, for budgets, hang detection and reports.
 *
 * <p>Only summaries may depend on this clock, never choices or schedules.
 */
public final class WallClock {
    private WallClock() {}

    /** Returns the nanoseconds since a fixed but arbitrary origin. */
    public static long nanos() {
        return System.nanoTime();
    }
}
