package dev.heddle.harness.search.trial;

/** The importance of a batch. It decides the order of the work only if time limits the search. */
public enum Priority {
    /** A pass needs some of its trials, so it runs before the random executions. */
    REQUIRED,
    /**
     * It is likely to show a bug, so it runs before the random executions. A failed search reports how many such trials
     * it has left, so their results are dropped with their findings if an earlier batch ends the search.
     */
    AWAITED,
    /** It is a random execution. No search passes without one, so the first may begin after the time is up. */
    COUNTED,
    OPTIONAL;

    /** Returns true if the batch overtakes the random executions. */
    public boolean isUrgent() {
        return this == REQUIRED || this == AWAITED;
    }
}
