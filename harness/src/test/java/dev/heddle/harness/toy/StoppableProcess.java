package dev.heddle.harness.toy;

import dev.heddle.harness.world.World;
import dev.heddle.harness.world.host.NodeProcess;

/** A process that serves until it is asked to shut down. */
public final class StoppableProcess implements NodeProcess {
    private boolean isServing = true;

    /** Gives each node that is up such a process, unless it has one. */
    public static void runOnEachNode(World world) {
        world.nodes().stream().filter(node -> node.up() && !(node.handle() instanceof StoppableProcess))
                .forEach(node -> node.handle(new StoppableProcess()));
    }

    @Override
    public void shutDown() {
        isServing = false;
    }

    @Override
    public boolean isServing() {
        return isServing;
    }
}
