package dev.heddle.harness.strategy;

import dev.heddle.harness.event.Action;
import dev.heddle.harness.world.World;

/** A policy that decides, step by step, what happens next in one execution. */
public interface Strategy {
    /** Returns one of the actions that are possible now, or null to end the execution. */
    Action choose(World world);

    /** Returns true if the next choice happens at the same moment as the last one. */
    default boolean atOnce() {
        return false;
    }

    /** Returns true if the strategy has reached its simulated time limit, so that its next choice must not wait. */
    default boolean outOfTime(World world) {
        return false;
    }
}
