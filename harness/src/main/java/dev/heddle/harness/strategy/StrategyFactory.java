package dev.heddle.harness.strategy;

import dev.heddle.harness.random.Rng;
import java.util.function.BiFunction;

/**
 * A factory for each execution's strategy.
 *
 * @param id the name on the command line
 * @param summary a one-line description, for {@code heddle list}
 * @param creation returns the strategy for one execution, which draws all its choices from the generator
 */
public record StrategyFactory(String id, String summary, BiFunction<FuzzSettings, Rng, Strategy> creation) {
    public Strategy create(FuzzSettings settings, Rng rng) {
        return creation.apply(settings, rng);
    }
}
