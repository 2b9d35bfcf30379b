package dev.heddle.examples.commit;

/** The outcome of a transaction. */
enum CommitOutcome {
    COMMIT, ABORT
}
