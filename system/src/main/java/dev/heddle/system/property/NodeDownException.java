package dev.heddle.system.property;

import dev.heddle.harness.invariant.Violation;
import java.util.List;

/** Stops the evaluation of a property that reads a node without a running actor, or a server that is down. */
public final class NodeDownException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<String> nodes;

    NodeDownException(String node) {
        this(List.of(node), "the actor of " + node + " has stopped");
    }

    /** @param detail the violation message if the state is still unavailable after the recovery phase */
    public NodeDownException(List<String> nodes, String detail) {
        super(detail, null, false, false);
        this.nodes = nodes;
    }

    /** Returns true if all nodes are running, but the data is missing or locked. */
    boolean isOfData() {
        return nodes.isEmpty();
    }

    Violation violation(String id) {
        return Violation.of(id, nodes, getMessage());
    }
}
