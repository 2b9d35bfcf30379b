package dev.heddle.harness.search;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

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

    /** Returns true if this frontier is nowhere behind the other. */
    boolean hasReached(Frontier other) {
        return max(other).equals(this);
    }

    /** Returns the lowest number that any planner still needs. */
    long lowest() {
        return numbers.values().stream().min(Long::compare).orElse(0L);
    }

    /** Returns the nearest frontier that has passed the given batches. */
    static Frontier beyond(Stream<BatchId> batches) {
        SortedMap<Integer, Long> numbers = new TreeMap<>();
        batches.forEach(batch -> numbers.merge(batch.planner(), batch.number() + 1, Math::max));
        return new Frontier(numbers);
    }

    /** Returns the frontier that has passed the batches of both. */
    Frontier max(Frontier other) {
        SortedMap<Integer, Long> furthest = new TreeMap<>(numbers);
        other.numbers.forEach((planner, number) -> furthest.merge(planner, number, Math::max));
        return new Frontier(furthest);
    }
}
