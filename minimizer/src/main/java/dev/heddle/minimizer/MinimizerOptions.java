package dev.heddle.minimizer;

/**
 * The limits of a minimizer.
 *
 * @param jobs the number of workers; it does not change the result
 * @param replays exploration ends after about this many replays without a shorter execution; also scales the step limit
 *     for very long executions
 * @param afresh true if the result may come from another execution with the same violation
 * @param brief true to run fewer descents and no exploration, for targets with long executions
 * @param timeNanos minimization ends after this time, with the smallest execution so far
 */
public record MinimizerOptions(int jobs, long replays, boolean afresh, boolean brief, long timeNanos) {
    /** The budget for a long search: a few seconds for the bundled targets. More replays rarely help. */
    public static final long LONG_REPLAYS = 6_000;
    /** The budget for a search when the user is waiting for the explanation. */
    public static final long QUICK_REPLAYS = 600;

    public MinimizerOptions {
        if (jobs < 1 || replays < 1 || timeNanos < 1) {
            throw new IllegalArgumentException("jobs, replays and time must be positive");
        }
    }

    /** Creates options for a schedule that must not be replaced by an unrelated one. */
    public MinimizerOptions(int jobs, long replays, long timeNanos) {
        this(jobs, replays, false, false, timeNanos);
    }

    /** Returns a copy that lets the minimizer switch to any execution with the same violation. */
    public MinimizerOptions lookingAfresh() {
        return new MinimizerOptions(jobs, replays, true, brief, timeNanos);
    }

    /**
     * Returns options for a target with long executions: fewer descents, no exploration, and no search for other
     * executions with the same violation.
     */
    public MinimizerOptions briefly() {
        return new MinimizerOptions(jobs, replays, false, true, timeNanos);
    }
}
