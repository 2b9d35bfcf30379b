package dev.heddle.harness.inject;

import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import java.util.List;

/** An action on one node, which may be up or down. */
public interface NodeAction extends ExternalAction {
    String node();

    /** Returns true if the action is possible now. */
    boolean possible(Node own);

    void applyTo(World world, Node own);

    @Override
    default List<String> nodes() {
        return List.of(node());
    }

    @Override
    default boolean possible(World world) {
        Node own = world.node(node());
        return own != null && possible(own);
    }

    @Override
    default void applyTo(World world) {
        applyTo(world, world.requireNode(node()));
    }
}
