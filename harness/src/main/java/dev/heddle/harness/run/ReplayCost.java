package dev.heddle.harness.run;

import dev.heddle.harness.delivery.Node;

/** An estimate of the work of replaying an execution. It is measured in steps, so it is the same on every machine. */
public final class ReplayCost {
    /** The cost of starting servers, such as a broker. */
    private static final long SERVER_START_STEPS = 60_000;

    private ReplayCost() {}

    /** Returns the cost of a coordinator's last execution. */
    public static long of(Coordinator coordinator) {
        boolean servers = coordinator.world().nodes().stream().anyMatch(Node::isBlackBox);
        return coordinator.steps() + (servers ? SERVER_START_STEPS : 0);
    }
}
