package dev.heddle.harness.run.replay;

import dev.heddle.harness.inject.fault.ScaleOut;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import org.jspecify.annotations.Nullable;

/** The first starts of the nodes in simulated time, which a schedule does not list. */
final class Boots {
    private int booted;

    /**
     * Returns the next boot, or null if there is none or a node has to be reserved first.
     *
     * @param next the schedule's next event, or null
     */
    @Nullable
    Boot next(World world, @Nullable Event next) {
        while (booted < world.size() && !reserves(next, world)) {
            Node node = world.nodes().get(booted++);
            if (node.incarnation() == 0 && !node.reserved()) {
                return new Boot(node.name());
            }
        }
        return null;
    }

    private static boolean reserves(@Nullable Event next, World world) {
        return next != null && next.atNanos() == 0 && At.plain(next) instanceof ScaleOut.Reserve reserve
                && reserve.possible(world);
    }
}
