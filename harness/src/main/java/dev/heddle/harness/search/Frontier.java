package dev.heddle.harness.search;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The boundary up to which a search has finished all its batches.
 *
 * @param numbers the number of the first batch that may be unfinished, by the position of its planner
 */
public record Frontier(SortedMap<Integer, Long> numbers) {
    static final Frontier START = new Frontier(new TreeMap<>());

    boolean hasPassed(BatchId batch) {
        return batch.number() < numbers.getOrDefault(batch.planner(), 0L);
    }

    /** Returns the frontier that has passed the batches of both. */
    Frontier max(Frontier other) {
        SortedMap<Integer, Long> furthest = new TreeMap<>(numbers);
        other.numbers.forEach((planner, number) -> furthest.merge(planner, number, Math::max));
        return new Frontier(furthest);
    }
}
