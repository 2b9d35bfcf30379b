package dev.heddle.akka;

import dev.heddle.harness.random.Mix64;
import dev.heddle.harness.world.Endpoint;
import dev.heddle.harness.world.Node;

/** The adapter's state of a node, with the counters for generated names. */
abstract class NodeSlot extends Receiver {
    private final Node node;
    private long uidBase;
    private int uids;
    private int names;
    private int asks;

    NodeSlot(Node node) {
        this.node = node;
    }

    /** Resets the counters for a new incarnation. */
    void begin(long newUidBase) {
        uidBase = newUidBase;
        uids = 0;
        names = 0;
        asks = 0;
    }

    final Node node() {
        return node;
    }

    public final String name() {
        return node.name();
    }

    /** Returns the node's top-level actor, or null if the node is down or is a cluster node. */
    CellState top() {
        return null;
    }

    final int nextUid() {
        return (int) Mix64.mix(uidBase, ++uids) | 1;
    }

    final int nextName() {
        return ++names;
    }

    final int nextAsk() {
        return ++asks;
    }

    @Override
    final Endpoint endpoint() {
        return node.endpoint();
    }
}
