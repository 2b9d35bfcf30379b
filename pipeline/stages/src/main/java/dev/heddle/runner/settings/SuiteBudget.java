package dev.heddle.runner.settings;

import java.util.concurrent.TimeUnit;

/**
 * The limits of a search in existing tests. Each test runs once, whatever the limits are.
 *
 * @param executions the maximum number of schedules per class. The first is the default schedule; 0 only replays.
 * @param nanos the real time that all classes share, or {@link InterleavingPlan#UNTIMED}
 * @param isDefault true if the user has set no limit. The time then begins once each test has run, and does not apply
 *     to a second schedule, so that no test is inconclusive merely because the machine is slow.
 * @param guaranteedSchedules the number of schedules that a class gets even if the time is over
 */
public record SuiteBudget(int executions, long nanos, boolean isDefault, int guaranteedSchedules) {
    /** Five minutes. The limit on schedules lets a small suite end sooner. */
    public static final SuiteBudget DEFAULT = new SuiteBudget(500, TimeUnit.MINUTES.toNanos(5), true, 2);

    private static final int ONLY_REPLAYS = 0;

    static SuiteBudget of(int executions, long nanos) {
        return new SuiteBudget(executions, nanos, false, 1);
    }

    static SuiteBudget of(SettingValues values) {
        long nanos = values.find(Settings.TIME).orElse(InterleavingPlan.UNTIMED);
        if (values.has(Settings.SCHEDULE)) {
            return of(ONLY_REPLAYS, nanos);
        }
        if (!values.has(Settings.EXECUTIONS) && !values.has(Settings.TIME)) {
            return DEFAULT;
        }
        int executions = (int) Math.min(values.limit(Settings.EXECUTIONS), Integer.MAX_VALUE);
        return of(executions, nanos);
    }

    /** Returns the number of schedules in a row, all seen before, after which a timed search of a class ends. */
    public int maxRepetitions() {
        return isDefault ? 100 : 1_000;
    }

    /**
     * Returns the budget of a module that has the given fraction of a build's tests. Its share of the time may be too
     * small for a second schedule, although the whole is not.
     */
    public SuiteBudget forModule(double fraction) {
        boolean isShared = nanos != InterleavingPlan.UNTIMED && fraction < 1;
        return isShared ? new SuiteBudget(executions, (long) (nanos * fraction), isDefault, 2) : this;
    }
}
