package dev.heddle.minimizer;

import dev.heddle.harness.random.Rng;

/** A systematic way of making executions smaller. */
public interface Pass {
    /** Returns the name shown in tables. */
    String name();

    /**
     * Returns the candidates that this pass derives from an execution.
     *
     * @param order randomizes the order of the candidates; null for the default order
     */
    Proposals propose(Execution current, Rng order);
}
