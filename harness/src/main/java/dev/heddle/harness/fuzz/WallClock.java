package dev.heddle.harness.fuzz;

/**
 * The only access of the engine to the machine's clock, for budgets, hangs and reports.
 *
 * <p>Only summaries may depend on this clock, never choices or schedules.
 */
public final class WallClock {
    private WallClock() {}

    /** Returns the nanoseconds since a fixed but unknown moment. */
    public static long nanos() {
        return System.nanoTime();
    }
}
