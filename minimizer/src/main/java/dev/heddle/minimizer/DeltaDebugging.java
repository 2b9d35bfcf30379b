package dev.heddle.minimizer;

import dev.heddle.harness.schedule.Event;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Delta debugging: the removal of a schedule's halves, then of its quarters, and so on. See Andreas Zeller and Ralf
 * Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", IEEE Transactions on Software Engineering 28(2),
 * 2002.
 *
 * <p>Unlike the paper's ddmin, it tests only complements, and never a chunk alone, which would lack the events that
 * cause it. {@link LocalSearch} keeps each smaller execution, goes on with the next chunk, and repeats all sizes until
 * nothing changes. The chunks of one event are left to {@link Reductions#single}, which makes the result 1-minimal.
 *
 * @param size the number of adjacent events in a chunk
 */
record DeltaDebugging(int size) implements Reduction {
    static final List<Matching> MATCHINGS = List.of(Matching.FIRST_OF_KIND, Matching.IN_TURN);

    /** Returns a reduction for each chunk size, from half of a schedule's events down to two or three. */
    static List<DeltaDebugging> halving(int events) {
        return IntStream.iterate(events / 2, size -> size > 1, size -> size / 2).mapToObj(DeltaDebugging::new).toList();
    }

    /** Removes the chunk that starts at an index, if one does. The schedule's end is kept. */
    @Override
    public Stream<Candidate> candidates(Execution current, int index) {
        List<Event> events = current.events();
        int removable = events.getLast().last() ? events.size() - 1 : events.size();
        int end = Math.min(index + size, removable);
        if (index % size != 0 || index == end) {
            return Stream.empty();
        }
        return Reductions.removing(current, i -> i >= index && i < end, MATCHINGS);
    }
}
