package dev.heddle.join;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The progress of a shared search. Failures are shared as execution numbers, which each process reruns.
 *
 * <p>If the state is lost, any process's last copy can replace it. Some executions then run again, and each process
 * adds its failures again.
 *
 * @param frontier the number of the first unassigned execution
 * @param bound the number of the first execution that is not needed
 * @param nanos the time from the start of the search to the last change
 * @param blocks the assigned but unfinished executions
 * @param failures the lowest execution number for each kind of failure
 */
record SearchState(long frontier, long bound, long nanos, List<Block> blocks, SortedMap<String, Long> failures) {
    /**
     * Executions that a worker runs in order.
     *
     * @param from the first execution
     * @param to the end, exclusive
     * @param worker the name of the worker
     */
    record Block(long from, long to, String worker) {}

    /**
     * A worker's request for a block.
     *
     * @param size the number of executions in a new block
     * @param nanos the time since the search started
     */
    record Request(String worker, long size, long nanos) {}

    static SearchState begin(long executions) {
        return new SearchState(0, executions, 0, List.of(), new TreeMap<>());
    }

    /** Returns true if all required executions have finished. */
    boolean isFinished() {
        return frontier >= bound && blocks.isEmpty();
    }

    /** Returns a worker's block, if it has one. */
    Optional<Block> block(String worker) {
        return blocks.stream().filter(block -> block.worker().equals(worker)).findFirst();
    }

    /**
     * Assigns work, if any is left: the worker's current block, else the lowest abandoned block, else a new block.
     *
     * @param running returns true if the worker's process is connected
     */
    SearchState assign(Request request, Predicate<String> running) {
        if (block(request.worker()).isPresent()) {
            return this;
        }
        List<Block> assigned = new ArrayList<>(blocks);
        Optional<Block> abandoned = assigned.stream()
                .filter(block -> !running.test(block.worker()))
                .min(Comparator.comparingLong(Block::from));
        if (abandoned.isPresent()) {
            assigned.remove(abandoned.get());
            assigned.add(new Block(abandoned.get().from(), abandoned.get().to(), request.worker()));
            return new SearchState(frontier, bound, nanos, assigned, failures);
        }
        if (frontier >= bound) {
            return this;
        }
        long to = frontier + Math.min(request.size(), bound - frontier);
        assert frontier < to && to <= bound : "a new block must have some executions, and only needed ones";
        assigned.add(new Block(frontier, to, request.worker()));
        return new SearchState(to, bound, Math.max(nanos, request.nanos()), assigned, failures);
    }

    /** Removes a finished block. */
    SearchState without(Block finished) {
        List<Block> unfinished = blocks.stream().filter(block -> !block.equals(finished)).toList();
        return new SearchState(frontier, bound, nanos, unfinished, failures);
    }

    /** Records a failure after which the search goes on. */
    SearchState withFailure(String kind, long execution) {
        SortedMap<String, Long> lowest = new TreeMap<>(failures);
        lowest.merge(kind, execution, Math::min);
        return new SearchState(frontier, bound, nanos, blocks, lowest);
    }

    /** Records a failure that ends the search. Its execution has already run, so only earlier ones are needed. */
    SearchState withLastFailure(String kind, long execution) {
        return withFailure(kind, execution).endAt(execution);
    }

    /** Ends the search before the given execution. Its own block stays, so that it is counted. */
    private SearchState endAt(long execution) {
        List<Block> needed = blocks.stream().filter(block -> block.from() <= execution).toList();
        return new SearchState(frontier, Math.min(bound, execution), nanos, needed, failures);
    }

    /** Returns this state with another limit on the executions. */
    SearchState upTo(long executions) {
        return new SearchState(frontier, executions, nanos, blocks, failures);
    }

    /** Returns this state with the failures of a later one. */
    SearchState withFailuresOf(SearchState later) {
        return new SearchState(frontier, bound, nanos, blocks, later.failures);
    }

    /** Stops assigning new blocks at the given elapsed time; assigned blocks still finish. */
    SearchState stopAssigning(long nowNanos) {
        return new SearchState(frontier, Math.min(bound, frontier), Math.max(nanos, nowNanos), blocks, failures);
    }
}
