package dev.heddle.harness.search.strategy;

import dev.heddle.harness.run.Limits;

/**
 * The size of the sweep's batches, one of which runs before each random execution.
 *
 * @param trials the most trials in a batch; 0 disables the sweep
 * @param costlyTrials the most trials in a batch that need a start or a recovery phase of their own
 * @param commands the most commands in one execution, or {@link Integer#MAX_VALUE}. Properties may rely on this limit.
 * @param isExplicit true if the user has set the size, which then applies to the comparisons of listed requests too
 */
public record SweepLimits(int trials, int costlyTrials, int commands, boolean isExplicit) {
    public static final SweepLimits NO_SWEEP = ofTrials(0, 0);

    /** The default size of a batch. More would starve the random executions of a cluster, whose idle time is costly. */
    private static final int DEFAULT_TRIALS = 32;
    /** The default number of costly trials for each round of a random execution. */
    private static final long COSTLY_TRIALS_PER_ROUND = 4;

    /** Returns the default for random executions with the given limits. */
    public static SweepLimits defaultFor(Limits limits, int commands) {
        int costly = (int) Math.min(Integer.MAX_VALUE, COSTLY_TRIALS_PER_ROUND * limits.rounds());
        return new SweepLimits(Math.max(DEFAULT_TRIALS, costly), costly, commands, false);
    }

    /** Returns the limits for batches of the given size, whatever their trials cost. */
    public static SweepLimits ofTrials(int trials, int commands) {
        return new SweepLimits(trials, trials, commands, true);
    }
}
