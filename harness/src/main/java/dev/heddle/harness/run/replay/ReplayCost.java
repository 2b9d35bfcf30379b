package dev.heddle.harness.run.replay;

import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;

/** An estimate of the work of replaying an execution. It is measured in steps, so it is the same on every machine. */
public final class ReplayCost {
    /** The cost of starting servers, such as a broker. */
    public static final long SERVER_START_STEPS = 60_000;
    /** The cost of a step in the startup of a service, which wires up frameworks, and migrates its database. */
    private static final long SERVICE_STEP_WEIGHT = 200;
    /** The highest cost of starting a service. Further steps are mostly the polls of a system that waits. */
    private static final long SERVICE_START_STEPS = 40_000;

    private ReplayCost() {}

    /** Returns the cost of a coordinator's last execution. */
    public static long of(Coordinator coordinator) {
        return coordinator.steps() + ofStart(coordinator.world());
    }

    /** Returns the cost of starting a world's execution, beyond the number of its steps. */
    public static long ofStart(World world) {
        if (world.nodes().stream().anyMatch(Node::isBlackBox)) {
            return SERVER_START_STEPS;
        }
        if (world.nodes().stream().anyMatch(node -> node.isService() || node.isClient())) {
            // The startup phase is no measure, because it is empty unless the scenario says when it is ready.
            return Math.min(SERVICE_START_STEPS, SERVICE_STEP_WEIGHT * world.stepsUntilFirstCommand());
        }
        return 0;
    }
}
