package dev.heddle.harness.strategy;

import dev.heddle.harness.order.DeliveryPolicies;
import java.util.List;

/** The fuzzing strategies by name; the first is the default. */
public final class Strategies {
    private static final List<StrategyFactory> ALL = DeliveryPolicies.ALL.stream()
            .map(order -> new StrategyFactory(
                    order.id(), order.summary(), (settings, rng) -> new RandomStrategy(settings, rng, order)))
            .toList();

    private Strategies() {}

    /** Returns every strategy, the default first. */
    public static List<StrategyFactory> all() {
        return ALL;
    }

    /** Returns true if the move decides the order of deliveries, and so has no effect in simulated time. */
    public static boolean isOrder(String move) {
        return Moves.ORDER.stream().anyMatch(known -> known.name().equals(move));
    }

    /** Returns the names of the moves that can be given a weight. */
    public static List<String> moves() {
        return Moves.names();
    }
}
