package dev.heddle.harness.order;

import dev.heddle.harness.world.World;

/** A policy that chooses the next message in one execution. */
@FunctionalInterface
public interface DeliveryPolicy {
    /**
     * Returns the index of the next message, as in {@link dev.heddle.harness.delivery.Network#message}.
     *
     * @param count the number of deliverable messages, at least 1
     */
    int message(World world, int count);
}
