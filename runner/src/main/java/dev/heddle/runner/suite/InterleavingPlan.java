package dev.heddle.runner.suite;

import dev.heddle.harness.schedule.StartDate;

/**
 * The orders in which tests run. A class's n-th order depends only on the seed.
 *
 * @param beginsAt the date at which the clock begins, or null for the default. A kept schedule has its own.
 * @param executions the most orders of a class. The first is the default schedule; 0 only replays.
 * @param nanos the real time after which only default schedules begin, or {@link #UNTIMED}
 */
public record InterleavingPlan(long seed, StartDate beginsAt, int executions, long nanos) {
    /** The number of orders if there is no other limit. */
    public static final int EXECUTIONS = 100;

    public static final long UNTIMED = Long.MAX_VALUE;

    /** Returns true if each test gets as many schedules as the time allows and as it needs. */
    boolean isTimed() {
        return nanos != UNTIMED;
    }
}
