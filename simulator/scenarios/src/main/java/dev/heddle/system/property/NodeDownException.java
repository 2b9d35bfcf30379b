package dev.heddle.system.property;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.text.Clause;
import java.util.List;

/** Stops the evaluation of a property that reads a node without a running actor, or a server that is down. */
public final class NodeDownException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<String> nodes;
    private final transient Clause detail;

    NodeDownException(String node) {
        this(List.of(node), Clause.of("the actor of %s has stopped", node));
    }

    /** @param detail the violation message if the state is still unavailable after the recovery phase */
    public NodeDownException(List<String> nodes, Clause detail) {
        super(detail.words(), null, false, false);
        this.nodes = nodes;
        this.detail = detail;
    }

    /** Returns true if all nodes are running, but the data is missing or locked. */
    boolean isOfData() {
        return nodes.isEmpty();
    }

    Violation violation(String id) {
        return Violation.of(id, nodes, getMessage()).identifiedBy(detail.values());
    }
}
