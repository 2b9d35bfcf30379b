package dev.heddle.minimizer;

import dev.heddle.harness.random.Rng;

/** A random change to an execution, which may let it shrink further. */
@FunctionalInterface
public interface Mutation {
    Candidate mutate(Execution current, Rng rng);
}
