package dev.heddle.minimizer;

import dev.heddle.harness.inject.Move;
import java.util.Set;

/**
 * The options of a minimizer.
 *
 * @param effort the multiplier for the limits in {@link Tuning}
 * @param faults the kinds of fault that may be inserted if that makes an execution shorter
 * @param afresh true if the result may come from another execution with the same violation, in asynchronous time
 * @param timeNanos minimization ends after this time, with the smallest execution so far
 */
public record MinimizerOptions(int effort, Set<Move> faults, boolean afresh, long timeNanos) {
    /** The default options: standard effort, no inserted faults, no new random executions and no time limit. */
    public static final MinimizerOptions DEFAULT = new MinimizerOptions(1, Set.of(), false, Long.MAX_VALUE);

    /** Returns true if an execution is worth only the replays that can shorten its schedule. */
    boolean isExpensive(Execution execution) {
        return execution.simulated() && execution.length() > effort * Tuning.EXPENSIVE_STEPS;
    }
}
