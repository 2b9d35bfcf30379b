package dev.heddle.harness.search.strategy;

import dev.heddle.harness.run.Limits;

/**
 * The size of the sweep's batches, one of which runs before each random execution.
 *
 * @param trials the most trials in a batch; 0 disables the sweep
 * @param costlyTrials the most trials in a batch that need a start or a recovery phase of their own
 * @param commands the most commands in one execution, or {@link Integer#MAX_VALUE}. Properties may rely on this limit.
 */
public record SweepLimits(int trials, int costlyTrials, int commands) {

    public static final SweepLimits NO_SWEEP = new SweepLimits(0, 0, 0);

    /** The default numbers for each round of a random execution. Either takes a few times as long as the round. */
    private static final long TRIALS_PER_ROUND = 32;
    private static final long COSTLY_TRIALS_PER_ROUND = 4;

    /** Returns the default for random executions with the given limits. */
    public static SweepLimits defaultFor(Limits limits, int commands) {
        return new SweepLimits(capped(TRIALS_PER_ROUND * limits.rounds()),
                capped(COSTLY_TRIALS_PER_ROUND * limits.rounds()), commands);
    }

    /** Returns the limits for batches of the given size, whatever their trials cost. */
    public static SweepLimits ofTrials(int trials, int commands) {
        return new SweepLimits(trials, trials, commands);
    }

    private static int capped(long count) {
        return (int) Math.min(Integer.MAX_VALUE, count);
    }
}
