package dev.heddle.harness.order;

import dev.heddle.harness.random.Rng;
import dev.heddle.harness.world.World;

/**
 * A policy that makes all interleavings of the pending messages equally likely: a channel is chosen in proportion to
 * its number of messages.
 *
 * <p>This is the uniform random walk of Zhao et al. (ASPLOS 2025), who weight threads by an estimate of their remaining
 * events. Here the pending messages are the estimate, and no events are selected as interesting.
 */
final class Surw implements DeliveryPolicy {
    private final Rng rng;

    Surw(Rng rng) {
        this.rng = rng;
    }

    @Override
    public int message(World world, int count) {
        if (count > world.channelCount()) {
            // The network does not preserve order, so any message can be next.
            return rng.nextInt(count);
        }
        int pending = 0;
        for (int c = 0; c < count; c++) {
            pending += world.channel(c).size();
        }
        int left = rng.nextInt(pending);
        int chosen = 0;
        while (left >= world.channel(chosen).size()) {
            left -= world.channel(chosen++).size();
        }
        return chosen;
    }
}
