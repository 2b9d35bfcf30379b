package dev.heddle.minimizer.pass;

import dev.heddle.harness.schedule.Event;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Matching;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A factory for candidates that omit some of an execution's events. */
final class Removal {
    private Removal() {}

    /** Returns a candidate for each matching, in this order. */
    static List<Candidate> of(Execution current, BitSet removed, Matching... matchings) {
        List<Event> left = IntStream.range(0, current.events().size()).filter(i -> !removed.get(i))
                .mapToObj(current.events()::get).toList();
        return Stream.of(matchings).map(m -> Candidate.of(current, left, m)).toList();
    }

    static BitSet indices(int... indices) {
        BitSet set = new BitSet();
        for (int index : indices) {
            set.set(index);
        }
        return set;
    }
}
