package dev.heddle.runner.settings;

import dev.heddle.harness.run.Declarations;
import dev.heddle.harness.schedule.StartDate;
import dev.heddle.runner.obligation.Waivers;

/**
 * The schedules under which tests run. A class's n-th schedule depends only on the seed.
 *
 * @param beginsAt the clock's start date, or null for the default. A regression schedule has its own.
 * @param executions the maximum number of schedules per class. The first is the default schedule; 0 only replays.
 * @param nanos the real time after which only default schedules are started, or {@link #UNTIMED}
 * @param spuriousWakeups true if a search may end waits spuriously
 */
public record InterleavingPlan(long seed, StartDate beginsAt, int executions, long nanos, boolean spuriousWakeups,
        Waivers waivers) {
    /** The number of schedules if there is no other limit. */
    public static final int EXECUTIONS = 100;

    public static final long UNTIMED = Long.MAX_VALUE;

    public InterleavingPlan(long seed, StartDate beginsAt, int executions, long nanos) {
        this(seed, beginsAt, executions, nanos, false, Waivers.NONE);
    }

    /** Returns the plan for the user's settings. */
    public static InterleavingPlan of(SettingValues values) {
        long executions = values.has(Settings.SCHEDULE) ? 0
                : values.withDefaultLimit(Settings.EXECUTIONS, EXECUTIONS).limit(Settings.EXECUTIONS);
        return Settings.TEST_PLAN.apply(values, new InterleavingPlan(
                values.seed(), null, (int) Math.min(executions, Integer.MAX_VALUE), values.limit(Settings.TIME),
                false, values.waivers(Declarations.NONE)));
    }

    /** Returns true if each test gets as many schedules as it needs, time permitting. */
    public boolean isTimed() {
        return nanos != UNTIMED;
    }
}
