package dev.heddle.harness.search.trial;

/** The importance of a batch. It changes the order of the work only if time limits the search. */
public enum Priority {
    /** A pass needs some of its trials, so it runs before the random executions. */
    REQUIRED,
    /** A pass needs only part of it, but it is likely to show a bug. So a default search runs it first, too. */
    AWAITED,
    /** It is a random execution. No search passes without one, so the first may begin after the time is up. */
    RANDOM_EXECUTION,
    OPTIONAL;

    /** Returns true if the batch overtakes the random executions. */
    public boolean isUrgent() {
        return this == REQUIRED || this == AWAITED;
    }
}
