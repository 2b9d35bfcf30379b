package dev.heddle.harness.search;

import dev.heddle.harness.search.trial.Batch;
import dev.heddle.harness.search.trial.Priority;

/**
 * A batch that one worker is to run.
 *
 * @param neededBy the batch itself, or a later one for whose sake this process repeats it
 */
record Job(BatchId id, BatchId neededBy, Batch<?> batch, Priority priority) {
    /** Returns false if the batch belongs to another process, which counts its failures. */
    boolean isOwn() {
        return id.equals(neededBy);
    }
}
