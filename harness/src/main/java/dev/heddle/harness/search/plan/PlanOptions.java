package dev.heddle.harness.search.plan;

import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.search.strategy.FuzzSettings;

/**
 * The settings of a search from which its planners follow.
 *
 * @param seed the search's seed
 */
public record PlanOptions(FuzzSettings settings, RunOptions run, long seed, Conditions conditions) {
    /**
     * The circumstances that decide what one batch may learn from others.
     *
     * @param knowsItsNumbers true if the process has a fixed share of the executions, as it has unless it has joined
     * @param dependsOnTime true if the results depend on the machine's speed anyway
     */
    public record Conditions(boolean knowsItsNumbers, boolean dependsOnTime) {}
}
