package dev.heddle.report.explanation;

import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The words that tell one row, entity or record from another, such as {@code d1} or the 7 in {@code /orders/7}. */
final class Keys {

    /** Each alternative has one group: a UUID, a SQL string, the value of an id, a path segment, a numbered name. */
    private static final Pattern KEY = Pattern.compile("(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12})"
            + "|(?<=[(,= ])'([\\w.@|-]{1,60})'(?=[),; ]|$)"
            + "|(?:\\b|_|(?<=[a-z])(?=Id))(?i:id|key)\"?\\s*[=:]\\s*\"?(\\w+)(?![\\w-])"
            + "|/(\\d+)(?![\\w-])"
            + "|\\b([A-Za-z]+[-_]?\\d+)\\b");

    private Keys() {}

    /** Returns a new set with the keys in some values. */
    static Set<String> in(Stream<String> values) {
        return values.flatMap(value -> KEY.matcher(value).results())
                .flatMap(match -> IntStream.rangeClosed(1, match.groupCount()).mapToObj(match::group))
                .filter(Objects::nonNull).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns false if both sets have keys, but none in common. */
    static boolean mayOverlap(Set<String> one, Set<String> other) {
        return one.isEmpty() || other.isEmpty() || !Collections.disjoint(one, other);
    }

    /** Returns a test for values that have a word on its own. */
    static Predicate<String> mention(String word) {
        return Pattern.compile("(?<![\\w/])" + Pattern.quote(word) + "(?!\\w)").asPredicate();
    }
}
