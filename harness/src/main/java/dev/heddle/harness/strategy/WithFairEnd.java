package dev.heddle.harness.strategy;

import dev.heddle.harness.fault.Settle;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.world.Action;
import dev.heddle.harness.world.World;

/** Delegates to another strategy, and begins the fair end after a number of deliveries or when that strategy ends. */
public final class WithFairEnd implements Strategy {
    private final Strategy before;
    private final long deliveries;
    private final Settle settle;

    WithFairEnd(Strategy before, long deliveries, Settle settle) {
        this.before = before;
        this.deliveries = deliveries;
        this.settle = settle;
    }

    /**
     * Adds a fair end to the strategy with probability {@code share}.
     *
     * @param rng a separate generator, so that the strategy's choices are unaffected
     * @param settleMillis the length of the fair end; 0 for none
     */
    public static Strategy sometimes(
            Strategy strategy, Rng rng, long maxDeliveries, int settleMillis, double share) {
        boolean ends = settleMillis > 0 && rng.chance(share);
        return ends
                ? new WithFairEnd(strategy, rng.nextInt((int) Math.min(maxDeliveries, Integer.MAX_VALUE)),
                        new Settle(settleMillis))
                : strategy;
    }

    @Override
    public Action choose(World world) {
        // A schedule in simulated time does not list boots, so its replay could not settle between two of them.
        boolean booting = world.simulated() && world.deliveries() < world.size();
        Action chosen = world.deliveries() >= deliveries && !booting ? null : before.choose(world);
        return chosen == null ? settle : chosen;
    }

    @Override
    public boolean atOnce() {
        return before.atOnce();
    }
}
