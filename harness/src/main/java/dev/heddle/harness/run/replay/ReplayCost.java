package dev.heddle.harness.run.replay;

import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.world.delivery.Node;
import java.util.List;

/** An estimate of the work of replaying an execution. It is measured in steps, so it is the same on every machine. */
public final class ReplayCost {
    /** The cost of starting servers, such as a broker. */
    private static final long SERVER_START_STEPS = 60_000;

    private ReplayCost() {}

    /** Returns the cost of a coordinator's last execution. */
    public static long of(Coordinator coordinator) {
        return coordinator.steps() + ofServers(coordinator.world().nodes());
    }

    /** Returns the cost of starting a world's servers, or 0 if it has none. */
    public static long ofServers(List<Node> nodes) {
        return nodes.stream().anyMatch(Node::isBlackBox) ? SERVER_START_STEPS : 0;
    }
}
