package dev.heddle.harness.search;

import java.util.concurrent.TimeUnit;

/**
 * The real time of a search.
 *
 * @param minNanos the time after which no work begins, unless a pass still needs it
 * @param maxNanos the time after which no work begins at all
 */
public record TimeBudget(long minNanos, long maxNanos) {

    public static final TimeBudget UNLIMITED = of(Long.MAX_VALUE);
    /** The budget if the user sets none. With its {@linkplain #overrunNanos overrun}, it is under ten minutes. */
    public static final TimeBudget DEFAULT = new TimeBudget(TimeUnit.MINUTES.toNanos(1), TimeUnit.MINUTES.toNanos(9));

    private static final long MIN_OVERRUN_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final double OVERRUN_SHARE = 0.1;

    /** Returns a fixed budget. */
    public static TimeBudget of(long nanos) {
        return new TimeBudget(nanos, nanos);
    }

    boolean isLimited() {
        return maxNanos != Long.MAX_VALUE;
    }

    /** Returns the time that running work may take after a search of the given length. */
    static long overrunNanos(long lengthNanos) {
        return Math.max(MIN_OVERRUN_NANOS, (long) (OVERRUN_SHARE * lengthNanos));
    }
}
