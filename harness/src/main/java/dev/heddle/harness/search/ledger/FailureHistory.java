package dev.heddle.harness.search.ledger;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * The record of how often the executions of a search have failed. A search steers by it, so a resumed search that is
 * given the same history plans the same executions.
 *
 * @param kinds the failures after which the search has kept going, including those of planned trials
 * @param periods the results of the random executions, by the first number of their period
 */
public record FailureHistory(SortedMap<FailureKind, Occurrences> kinds, SortedMap<Long, Period> periods) {
    public static final FailureHistory EMPTY = new FailureHistory(new TreeMap<>(), new TreeMap<>());

    /**
     * The failures of one kind.
     *
     * @param firstExecution the lowest number of their executions
     * @param firstNanos the real time from the start of the search to the first of them
     */
    public record Occurrences(long count, long firstExecution, long firstNanos) {
        public Occurrences plus(Occurrences other) {
            return new Occurrences(count + other.count, Math.min(firstExecution, other.firstExecution),
                    Math.min(firstNanos, other.firstNanos));
        }
    }

    /**
     * The results of some random executions.
     *
     * @param failures the number of executions that each kind of failure has ended
     */
    public record Period(Count all, SortedMap<FailureKind, Long> failures) {
        public static final Period EMPTY = new Period(new Count(0), new TreeMap<>());

        /** A number of executions, in the form in which stored searches have it. */
        public record Count(long counted) {}

        public long executions() {
            return all.counted;
        }

        public Period plus(Period other) {
            return new Period(new Count(executions() + other.executions()), sum(failures, other.failures, Long::sum));
        }
    }

    /** Returns the history of one failure. */
    public static FailureHistory of(FailureKind kind, long execution, long nanos) {
        return new FailureHistory(new TreeMap<>(Map.of(kind, new Occurrences(1, execution, nanos))), EMPTY.periods);
    }

    /** Returns the history of some executions in the period that begins with the given number. */
    public static FailureHistory of(long period, Period results) {
        return new FailureHistory(EMPTY.kinds, new TreeMap<>(Map.of(period, results)));
    }

    public FailureHistory plus(FailureHistory other) {
        return new FailureHistory(sum(kinds, other.kinds, Occurrences::plus),
                sum(periods, other.periods, Period::plus));
    }

    /** Returns the sum of the periods that begin below the given number. */
    public Period before(long number) {
        return periods.headMap(number).values().stream().reduce(Period.EMPTY, Period::plus);
    }

    private static <K, V> SortedMap<K, V> sum(SortedMap<K, V> one, SortedMap<K, V> other, BinaryOperator<V> plus) {
        if (other.isEmpty()) {
            return one;
        }
        SortedMap<K, V> sum = new TreeMap<>(one);
        other.forEach((key, value) -> sum.merge(key, value, plus));
        return sum;
    }
}
