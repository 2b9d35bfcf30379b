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
     * @param finished the worker's previous block, or null
     * @param size the number of executions in a new block
     * @param nanos the time since the search started
     */
    record Request(String worker, Block finished, long size, long nanos) {}

    static SearchState begin(long executions) {
        return new SearchState(0, executions, 0, List.of(), new TreeMap<>());
    }

    /** Returns true if all required executions have finished. */
    boolean over() {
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
    SearchState next(Request request, Predicate<String> running) {
        SearchState rest = without(request.finished());
        if (rest.block(request.worker()).isPresent()) {
            return rest;
        }
        List<Block> all = new ArrayList<>(rest.blocks);
        Optional<Block> left = all.stream()
                .filter(block -> !running.test(block.worker()))
                .min(Comparator.comparingLong(Block::from));
        if (left.isPresent()) {
            all.remove(left.get());
            all.add(new Block(left.get().from(), left.get().to(), request.worker()));
            return new SearchState(frontier, bound, nanos, all, failures);
        } else if (frontier >= bound) {
            return rest;
        }
        long to = request.size() < bound - frontier ? frontier + request.size() : bound;
        all.add(new Block(frontier, to, request.worker()));
        return new SearchState(to, bound, Math.max(nanos, request.nanos()), all, failures);
    }

    /** Removes a finished block. */
    SearchState without(Block finished) {
        List<Block> rest = blocks.stream().filter(block -> !block.equals(finished)).toList();
        return new SearchState(frontier, bound, nanos, rest, failures);
    }

    /**
     * Records a failure.
     *
     * @param last true if no later execution is needed
     */
    SearchState found(String kind, long execution, boolean last) {
        SortedMap<String, Long> all = new TreeMap<>(failures);
        all.merge(kind, execution, Math::min);
        SearchState found = new SearchState(frontier, bound, nanos, blocks, all);
        return last ? found.endAt(execution) : found;
    }

    /** Ends the search before the given execution. */
    private SearchState endAt(long execution) {
        List<Block> needed = blocks.stream().filter(block -> block.from() < execution).toList();
        return new SearchState(frontier, Math.min(bound, execution), nanos, needed, failures);
    }

    /** Stops assigning new blocks at the given elapsed time; assigned blocks still finish. */
    SearchState timeIsUp(long nowNanos) {
        return new SearchState(frontier, Math.min(bound, frontier), Math.max(nanos, nowNanos), blocks, failures);
    }
}
