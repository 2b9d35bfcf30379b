package dev.heddle.harness.search;

/**
 * The point from which a search can go on in another process. It counts exactly the batches behind its frontier, so
 * the others can run again without being counted twice.
 *
 * @param begun the frontier beyond the batches that have had results. A resumed search reaches it even if its time is
 *     up, because the earlier verdict may have rested on them.
 * @param tally the results of the finished batches, and the time that the search has taken
 * @param first the part of the tally that comes from the batches with the number 0
 * @param inheritedBelow the number of the first random execution that no earlier release of Heddle has run
 */
public record Checkpoint(Frontier frontier, Frontier begun, Tally tally, Tally first, long inheritedBelow) {
    /** The beginning of a search. */
    public static final Checkpoint START = new Checkpoint(Frontier.START, Frontier.START, Tally.NONE, Tally.NONE, 0);

    /** Returns a checkpoint with only the time of this one, for a search whose progress is recorded elsewhere. */
    Checkpoint withoutProgress() {
        return new Checkpoint(Frontier.START, Frontier.START, Tally.NONE.lasting(tally.nanos()), Tally.NONE, 0);
    }

    /**
     * Returns the point from which another release of Heddle goes on. That release may plan other trials, in other
     * batches, so all trials start again. The random executions keep their counts, and are not repeated.
     *
     * @param nextExecution the number of the first random execution that the tally does not count
     */
    public Checkpoint inherited(long nextExecution) {
        return new Checkpoint(Frontier.START, Frontier.START, tally.inherited(), first.inherited(), nextExecution);
    }

    /** Returns this checkpoint with at least the given number of executions. Its other counts stay as they are. */
    public Checkpoint withAtLeast(long executions) {
        Tally raised = tally.plus(new Tally(Math.max(0, executions - tally.executions()), 0, 0, 0,
                SearchStatistics.NONE, 0));
        return new Checkpoint(frontier, begun, raised, first, inheritedBelow);
    }
}
