package dev.heddle.harness.world;

import dev.heddle.harness.invariant.NodeView;

/** A cache of the most recently read view, because all invariants read the same node after a step. */
final class Views {
    private static final int NONE = Integer.MIN_VALUE;

    private int viewed = NONE;
    private NodeView view;

    /** Forgets the view, since a step may have changed the node. */
    void forget() {
        viewed = NONE;
    }

    /** Returns the view of a node, or null if it is down. */
    NodeView of(int index, NodeSet nodes, TargetSystem system) {
        if (index != viewed) {
            Node node = nodes.all().get(index);
            view = node.up() ? system.view(node) : null;
            viewed = index;
        }
        return view;
    }
}
