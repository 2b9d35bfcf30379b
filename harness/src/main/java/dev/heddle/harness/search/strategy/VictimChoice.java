package dev.heddle.harness.search.strategy;

import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import java.util.ArrayList;
import java.util.List;

/** The ways in which a {@link Nemesis} chooses among the application's nodes. */
enum VictimChoice {
    LEADER,
    /** The leader and some others, so that a majority is left. */
    MINORITY_WITH_LEADER,
    ANY_ONE,
    /** Any nodes, but not all. */
    ANY_SUBSET,
    ALL;

    /** Returns the application's nodes that have started. */
    static List<Node> replicas(World world) {
        return world.nodes().stream().filter(node -> !node.isServer() && !node.reserved()).toList();
    }

    /** Draws at least one of some candidates, in a random order. A leader that is chosen as such comes first. */
    List<Node> draw(List<Node> candidates, List<Node> leaders, Rng rng) {
        List<Node> order = new ArrayList<>();
        for (Node node : candidates) {
            order.add(rng.nextInt(order.size() + 1), node);
        }
        List<Node> leading = leaders.stream().filter(candidates::contains).toList();
        if (!leading.isEmpty() && (this == LEADER || this == MINORITY_WITH_LEADER)) {
            Node leader = rng.pick(leading);
            order.remove(leader);
            order.add(0, leader);
        }
        int count = switch (this) {
            case LEADER, ANY_ONE -> 1;
            case MINORITY_WITH_LEADER -> rng.nextBetween(1, Math.max(1, (order.size() - 1) / 2));
            case ANY_SUBSET -> rng.nextBetween(1, Math.max(1, order.size() - 1));
            case ALL -> order.size();
        };
        return order.subList(0, count);
    }
}
