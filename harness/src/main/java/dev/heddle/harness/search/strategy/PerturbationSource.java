package dev.heddle.harness.search.strategy;

import dev.heddle.harness.world.World;

/** A rule for the times of commands and faults in one round in simulated time. Sources do not know each other. */
@FunctionalInterface
interface PerturbationSource {

    /** Adds perturbations to the agenda. Called before each choice, so it may see the same upcoming step repeatedly. */
    void plan(World world, Agenda agenda);
}
