package dev.heddle.harness.world;

import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.StepContext;
import java.util.List;

/**
 * The moment at which the system became ready for commands and faults. An execution's limits are measured from that
 * point. A system without a readiness condition is ready from the beginning. Each later round is ready when it begins.
 */
public final class Readiness {
    private final StepContext context;
    private final List<Node> nodes;
    private boolean reached;
    private boolean firstExecution;
    private long sinceNanos;
    private long sinceDeliveries;

    Readiness(StepContext context, List<Node> nodes) {
        this.context = context;
        this.nodes = nodes;
    }

    /** Records whether the system is ready now. */
    public void set(boolean ready) {
        reached = ready;
        sinceNanos = context.nowNanos();
        sinceDeliveries = context.deliveries();
    }

    /** Sets the result of {@link #isFirstExecution}. */
    public void firstExecution(boolean first) {
        firstExecution = first;
    }

    /**
     * Returns true in the first execution of a search, when there is no evidence yet that the system can start at all.
     */
    public boolean isFirstExecution() {
        return firstExecution;
    }

    public boolean reached() {
        return reached;
    }

    /** Returns true while any unreserved node has yet to start. */
    public boolean booting() {
        return nodes.stream().anyMatch(node -> node.incarnation() == 0 && !node.reserved());
    }

    /** Returns the simulated time since the system became ready, or 0 before that. */
    public long elapsedNanos() {
        return reached ? context.nowNanos() - sinceNanos : 0;
    }

    /** Returns the number of deliveries since the system became ready, or 0 before that. */
    public long deliveries() {
        return reached ? context.deliveries() - sinceDeliveries : 0;
    }
}
