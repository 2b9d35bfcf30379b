package dev.heddle.harness.search.trial;

import java.util.Optional;

/**
 * A source of trials. A search asks each planner for its batch 0, then each for its batch 1, and so on. It has as
 * many numbers as random executions, so the trials that even the shortest search should run belong into batch 0.
 *
 * <p>A batch may depend only on the seed, its number and its prerequisite, so that workers and shards change no result.
 * All workers share a planner. It runs nothing, and keeps no object of one worker's target.
 */
public interface Planner {
    Planner NONE = number -> Optional.empty();

    /** Returns the batch with the given 0-based number, if there is one. Its prerequisite has been met. */
    Optional<Batch<?>> batch(long number);

    /** Returns what must still happen before the batch with the given number can be planned, if anything. */
    default Optional<Prerequisite> prerequisite(long number) {
        return Optional.empty();
    }

    /** Returns the priority of the batch with the given number, as far as that is known yet. */
    default Priority priority(long number) {
        return Priority.OPTIONAL;
    }
}
