package dev.heddle.harness.invariant;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import dev.heddle.harness.support.text.Excerpt;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An error in the log of a node.
 *
 * @param nanos the simulated time, like {@link Cluster#nowNanos}
 */
public record LoggedError(String node, long nanos, String text) {
    /** Matches all that a logging library prints up to the level, such as a timestamp. */
    private static final Pattern PREFIX = Pattern.compile("(?s)^.*?\\b(ERROR|SEVERE|FATAL)\\b[]:]?");

    /** Matches a word that is no value: it has no digit, and is not in brackets. */
    private static final Pattern WORD = Pattern.compile("(?<!\\S)\\p{Alpha}+(?=[:;,.]?(\\s|$))");

    /** Matches the exceptions that a fault alone does not explain. */
    private static final Pattern PROGRAMMING_ERROR = Pattern.compile(
            "\\b(\\w*(NullPointer|IllegalState|IllegalArgument|OutOfBounds|ClassCast)Exception|AssertionError)\\b");
    private static final int WORDS_IN_KIND = 6;
    private static final int MIN_REPETITIONS = 3;
    private static final int MAX_QUOTE_LENGTH = 160;

    /**
     * Returns a liveness violation with the error that the stuck system keeps logging, or else with a programming
     * error that one of its nodes has logged. That error becomes its kind, because it tells apart the bugs that have
     * the same symptom.
     *
     * @param progressNanos the time at which the violation's nodes last made progress
     */
    public static Violation addSymptom(Violation violation, Cluster cluster, long progressNanos) {
        List<LoggedError> errors =
                cluster.loggedErrors().stream().filter(error -> error.nanos >= progressNanos).toList();
        // Errors that follow a fault directly are about the fault.
        long stuckNanos = cluster.nowNanos() - Math.max(progressNanos, cluster.lastFaultNanos());
        long lateNanos = cluster.nowNanos() - stuckNanos / 2;
        Optional<LoggedError> recurring = recurring(errors.stream().filter(error -> error.nanos >= lateNanos).toList());
        if (recurring.isPresent()) {
            return recurring.get().addTo(violation, recurring.get().kind(), "keeps logging");
        }
        for (LoggedError error : errors) {
            Matcher exception = PROGRAMMING_ERROR.matcher(error.text);
            if (violation.nodes().contains(error.node) && exception.find()) {
                return error.addTo(violation, exception.group(), "has logged " + exception.group() + " in");
            }
        }
        return violation;
    }

    private Violation addTo(Violation violation, String kind, String verb) {
        String detail = violation.detail() + "; " + node + " " + verb + " \"" + quote() + '"';
        return new Violation(violation.invariant(), violation.nodes(), kind,
                violation.withWords(detail, violation.advice()).description())
                .with(violation.evidence().withKindFromLog());
    }

    /** Of the frequent kinds, it takes the first in the alphabet, so that small differences in counts do not matter. */
    private static Optional<LoggedError> recurring(List<LoggedError> errors) {
        SortedMap<String, List<LoggedError>> byKind =
                errors.stream().collect(groupingBy(LoggedError::kind, TreeMap::new, toList()));
        int most = byKind.values().stream().mapToInt(List::size).max().orElse(0);
        return byKind.entrySet().stream().filter(entry -> !entry.getKey().isEmpty()).map(Map.Entry::getValue)
                .filter(same -> same.size() >= Math.max(MIN_REPETITIONS, most / 2)).findFirst()
                .map(same -> same.getLast());
    }

    private String message() {
        return PREFIX.matcher(text).replaceFirst("").strip().lines().findFirst().orElse("");
    }

    private String kind() {
        return WORD.matcher(message()).results().limit(WORDS_IN_KIND).map(MatchResult::group).collect(joining(" "));
    }

    private String quote() {
        return Excerpt.of(message(), MAX_QUOTE_LENGTH);
    }
}
