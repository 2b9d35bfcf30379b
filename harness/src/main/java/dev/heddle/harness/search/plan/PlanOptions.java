package dev.heddle.harness.search.plan;

import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.search.strategy.FuzzSettings;
import java.util.List;

/**
 * The settings of a search from which its planners follow.
 *
 * @param seed the search's seed
 */
public record PlanOptions(
        FuzzSettings settings, RunOptions run, long seed, Conditions conditions, List<SearchExtension> extensions) {
    /**
     * The circumstances that decide what one batch may learn from others.
     *
     * @param hasFixedShard false in a search that several machines have joined
     * @param dependsOnTime true if the results depend on the machine's speed anyway
     * @param keepsGoing true if the search goes on after a violation
     */
    public record Conditions(boolean hasFixedShard, boolean dependsOnTime, boolean keepsGoing) {}
}
