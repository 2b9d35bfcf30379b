package dev.heddle.harness.strategy;

import dev.heddle.harness.event.Action;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.world.World;

/** A wrapper that delegates to another strategy, and lets the world preempt running code at random locations. */
public final class WithPreemptions implements Strategy {
    private final Strategy strategy;
    /** Null after the first choice. */
    private Rng rng;

    /** @param rng not shared with the strategy */
    public WithPreemptions(Strategy strategy, Rng rng) {
        this.strategy = strategy;
        this.rng = rng;
    }

    @Override
    public Action choose(World world) {
        if (rng != null) {
            world.preemptions().search(rng);
            rng = null;
        }
        return strategy.choose(world);
    }

    @Override
    public boolean atOnce() {
        return strategy.atOnce();
    }
}
