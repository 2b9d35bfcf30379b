package dev.heddle.runner.settings;

import dev.heddle.harness.run.Declarations;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.harness.schedule.StartDate;
import dev.heddle.runner.obligation.Waivers;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The schedules under which tests run. A class's n-th schedule depends only on the seed.
 *
 * @param beginsAt the clock's start date, or null for the default. A regression schedule has its own.
 * @param real the replacements that are turned off. A regression schedule has its own.
 * @param spuriousWakeups true if a search may end waits spuriously
 */
public record InterleavingPlan(
        long seed, @Nullable StartDate beginsAt, Set<Replacement> real, SuiteBudget budget, boolean spuriousWakeups,
        Waivers waivers) {
    /** The number of schedules of a single test or class that an annotation selects. */
    public static final int EXECUTIONS = 100;

    public static final long UNTIMED = Long.MAX_VALUE;

    public InterleavingPlan(long seed, StartDate beginsAt, int executions, long nanos) {
        this(seed, beginsAt, Set.of(), SuiteBudget.of(executions, nanos), false, Waivers.NONE);
    }

    /** Returns the plan for the user's settings. */
    public static InterleavingPlan of(SettingValues values) {
        return Settings.TEST_PLAN.apply(values, new InterleavingPlan(
                values.seed(), null, Set.of(), SuiteBudget.of(values), false, values.waivers(Declarations.NONE)));
    }

    public InterleavingPlan with(SuiteBudget other) {
        return new InterleavingPlan(seed, beginsAt, real, other, spuriousWakeups, waivers);
    }

    InterleavingPlan withBeginsAt(StartDate date) {
        return new InterleavingPlan(seed, date, real, budget, spuriousWakeups, waivers);
    }

    InterleavingPlan withReal(Set<Replacement> other) {
        return new InterleavingPlan(seed, beginsAt, other, budget, spuriousWakeups, waivers);
    }

    InterleavingPlan withSpuriousWakeups(boolean allowed) {
        return new InterleavingPlan(seed, beginsAt, real, budget, allowed, waivers);
    }

    /** See {@link SuiteBudget#executions}. */
    public int executions() {
        return budget.executions();
    }

    /** Returns true if each test gets as many schedules as it needs, time permitting. */
    public boolean isTimed() {
        return budget.nanos() != UNTIMED;
    }
}
