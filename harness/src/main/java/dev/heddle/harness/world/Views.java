package dev.heddle.harness.world;

import dev.heddle.harness.invariant.NodeView;

/** A cache of the most recently read view, because all invariants read the same node after a step. */
final class Views {
    private Node viewed;
    private NodeView view;

    /** Forgets the view, since a step may have changed the node. */
    void forget() {
        viewed = null;
    }

    /** Returns the view of a node, or null if it is down. */
    NodeView of(Node node, TargetSystem system) {
        if (node != viewed) {
            view = node.up() ? system.view(node) : null;
            viewed = node;
        }
        return view;
    }
}
