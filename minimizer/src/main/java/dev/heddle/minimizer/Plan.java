package dev.heddle.minimizer;

import java.util.List;

/**
 * The passes of a minimizer.
 *
 * @param shrinking passes for long executions
 * @param tidying passes that make an execution easier to read and never longer
 * @param singles the pass that removes single events: if it finds nothing, the execution is 1-minimal. Also applied
 *     after each mutation
 * @param mutation the random changes that exploration makes
 */
public record Plan(List<Pass> shrinking, List<Pass> tidying, Pass singles, Mutation mutation) {
    public Plan {
        shrinking = List.copyOf(shrinking);
        tidying = List.copyOf(tidying);
    }
}
