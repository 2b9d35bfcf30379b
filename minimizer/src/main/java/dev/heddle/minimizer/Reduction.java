package dev.heddle.minimizer;

import java.util.function.Function;
import java.util.stream.Stream;

/** A source of candidates that may be smaller than an execution. */
@FunctionalInterface
interface Reduction {
    /** Returns the candidates that change the event at the given index, or the group that it represents. */
    Stream<Candidate> candidates(Execution current, int index);

    /** Returns a reduction that changes a schedule as a whole. It is applied only at the last event's index. */
    static Reduction ofWhole(Function<Execution, Stream<Candidate>> candidates) {
        return (current, index) -> index == current.events().size() - 1 ? candidates.apply(current) : Stream.empty();
    }
}
