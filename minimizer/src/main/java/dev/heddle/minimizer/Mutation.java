package dev.heddle.minimizer;

import dev.heddle.harness.random.Rng;

/** A random change to an execution, which may be shrunk to a smaller one afterwards. */
@FunctionalInterface
public interface Mutation {
    Candidate mutate(Execution current, Rng rng);
}
