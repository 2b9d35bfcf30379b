package dev.heddle.runner.search;

import dev.heddle.harness.search.ExecutionQueue;
import dev.heddle.harness.search.LocalQueue;
import dev.heddle.harness.search.SearchOptions;
import dev.heddle.harness.search.Tally;
import dev.heddle.runner.Shard;
import java.util.List;
import java.util.Optional;

/** Divides the executions of a search among processes. */
public interface Distribution {
    /** Runs all executions in this process. */
    Distribution NONE = options -> new LocalQueue(options, 0, 1);

    /** Returns the distribution that runs every N-th execution, starting with the K-th. */
    static Distribution of(Shard shard) {
        return new Distribution() {
            @Override
            public ExecutionQueue queue(SearchOptions options) {
                return new LocalQueue(options, shard.number() - 1, shard.of());
            }

            @Override
            public Shard shard() {
                return shard;
            }
        };
    }

    /** Returns the queue of this process's executions. */
    ExecutionQueue queue(SearchOptions options);

    /** Publishes this process's counts so far. Returns one status line per process, for the terminal. */
    default List<String> processes(Tally own) {
        return List.of();
    }

    /** Returns the progress that this process shares with others, for a checkpoint. */
    default String sharedState() {
        return "";
    }

    /** Restores a {@link #sharedState}, unless a running process has a newer one. Call this before {@link #queue}. */
    default void restore(String sharedState) {}

    /** Like {@link #restore}, for the state that an earlier release of Heddle has saved. */
    default void inherit(String sharedState) {}

    /** Returns the counts of all processes so far, given the local ones. Each execution is counted once. */
    default Tally total(Tally own) {
        return own;
    }

    /**
     * Returns a message about executions that the search needed but no process has reported, including how to fix the
     * problem. Such a search must not pass. Call this method after {@link #total}, if the search found no failure.
     */
    default Optional<String> lostExecutions() {
        return Optional.empty();
    }

    /** Returns the part of the search that {@link #total} covers. */
    default Shard shard() {
        return Shard.WHOLE;
    }
}
