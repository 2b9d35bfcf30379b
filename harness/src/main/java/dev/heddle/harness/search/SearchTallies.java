package dev.heddle.harness.search;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The results of a search's batches. They are kept apart until a batch is known to be finished and to count, and are
 * then added to one sum. Thread-safe.
 */
final class SearchTallies {
    /** The results of unfinished batches that count in any case. */
    private final Map<BatchId, Tally> unsettled = new TreeMap<>();
    /** The results that are dropped if an earlier batch ends the search. */
    private final Map<BatchId, Tally> conditional = new TreeMap<>();
    /** The results of the batches with the number 0, which are in one of the other sums too. */
    private final Map<BatchId, Tally> first = new TreeMap<>();
    private final Checkpoint start;
    private Tally settled;
    private volatile Tally running;

    SearchTallies(Checkpoint start) {
        this.start = start;
        settled = start.tally();
        running = start.tally();
    }

    /** @param isConditional true if the results are dropped if an earlier batch ends the search */
    synchronized void add(BatchId batch, Tally results, boolean isConditional) {
        running = running.plus(results);
        Map<BatchId, Tally> byBatch = isConditional ? conditional : unsettled;
        byBatch.merge(batch, results, Tally::plus);
        if (batch.number() == 0) {
            first.merge(batch, results, Tally::plus);
        }
    }

    /** Adds up the results of finished batches, so that they take no more memory. */
    synchronized void settle(Predicate<BatchId> isFinished) {
        settled = sum(settled, unsettled, isFinished);
        unsettled.keySet().removeIf(isFinished);
    }

    /** Returns all results so far. */
    Tally running() {
        return running;
    }

    /** Returns the results of the batches with the number 0, which do not depend on the number of workers. */
    synchronized Tally first() {
        return sum(start.first(), first, batch -> true);
    }

    /** Returns the final results, given the batches that count. */
    synchronized Tally total(Predicate<BatchId> counts) {
        return sum(sum(settled, unsettled, batch -> true), conditional, counts);
    }

    /** Returns the checkpoint at the frontier up to which the results have been {@linkplain #settle settled}. */
    synchronized Checkpoint checkpoint(Frontier frontier, long nanos) {
        Frontier begun = Frontier.beyond(Stream.concat(unsettled.keySet().stream(), conditional.keySet().stream()));
        return new Checkpoint(frontier, begun.max(start.begun()),
                sum(settled, conditional, frontier::hasPassed).lasting(nanos),
                sum(start.first(), first, frontier::hasPassed), start.inheritedBelow());
    }

    private static Tally sum(Tally base, Map<BatchId, Tally> byBatch, Predicate<BatchId> included) {
        return byBatch.keySet().stream().filter(included).map(byBatch::get).reduce(base, Tally::plus);
    }
}
