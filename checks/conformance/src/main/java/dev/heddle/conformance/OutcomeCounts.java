package dev.heddle.conformance;

import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The number of runs of one program that produced each outcome. Thread-safe. */
final class OutcomeCounts {
    private final SortedMap<String, Integer> counts = new TreeMap<>();

    synchronized void add(String outcome, int count) {
        counts.merge(outcome, count, Integer::sum);
    }

    synchronized int count(String outcome) {
        return counts.getOrDefault(outcome, 0);
    }

    synchronized int total() {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Returns the outcomes that have occurred, in alphabetical order. */
    synchronized List<String> outcomes() {
        return List.copyOf(counts.keySet());
    }

    /** Returns the expected outcomes that have not occurred. */
    List<String> missing(Collection<String> wanted) {
        return wanted.stream().filter(outcome -> count(outcome) == 0).toList();
    }

    /** Returns the outcomes that have occurred although the program does not allow them. */
    List<String> forbiddenBy(ProgramMethod program) {
        return outcomes().stream().filter(outcome -> !program.allowed().contains(outcome)).toList();
    }

    /** Returns a string such as {@code 'a b' 17, 'b a' 3}. */
    String describe(List<String> outcomes) {
        return outcomes.stream().map(outcome -> "'" + outcome + "' " + count(outcome))
                .collect(Collectors.joining(", "));
    }
}
