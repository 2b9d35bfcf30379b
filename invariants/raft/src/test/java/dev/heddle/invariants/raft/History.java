package dev.heddle.invariants.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.Violation;
import java.util.List;

/** A scripted execution that one monitor checks step by step. Nodes are numbered from 1. */
final class History {
    private final FakeCluster cluster = new FakeCluster(4);
    private final Invariant invariant;
    private final Monitor monitor;

    History(Invariant invariant) {
        this.invariant = invariant;
        monitor = invariant.newMonitor();
    }

    /** Returns a log with the given terms. Each command encodes its index and term. */
    static PlainLog log(long... terms) {
        PlainLog log = PlainLog.empty();
        for (long term : terms) {
            log = log.append(term, "c" + (log.lastIndex() + 1) + "t" + term);
        }
        return log;
    }

    /** Sets the node's state and asserts that the invariant holds. */
    History step(int node, NodeView view) {
        Violation violation = apply(node, view);
        assertNull(violation, () -> "false alarm: " + violation.detail());
        return this;
    }

    /** Records a response to a client, which the monitor sees in the next step. */
    History tells(int node, String answer) {
        cluster.clients.add(new ClientEvent.Replied(0, "c1", node - 1, answer));
        return this;
    }

    History crash(int node) {
        return step(node, null);
    }

    /** Runs a step in which no node acts. */
    History idle() {
        assertNull(monitor.afterStep(cluster, -1));
        return this;
    }

    /** Sets the node's state and asserts that the given violation occurs. */
    void breaks(int node, NodeView view, List<String> nodes, String detail) {
        Violation violation = apply(node, view);
        assertNotNull(violation, "missed");
        assertEquals(invariant.id(), violation.invariant());
        assertEquals(nodes, violation.nodes());
        assertEquals(detail, violation.detail());
    }

    private Violation apply(int node, NodeView view) {
        cluster.views[node - 1] = view;
        return monitor.afterStep(cluster, node - 1);
    }
}
