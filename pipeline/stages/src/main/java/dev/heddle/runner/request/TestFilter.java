package dev.heddle.runner.request;

import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A filter by tags and names. It is applied before a search, so a saved schedule lists its tests and needs no filter.
 *
 * @param tags a test must have one of these tags; empty for any test
 * @param names a test's name must match one of these patterns, with {@code *} for any text; empty for any test
 */
public record TestFilter(List<String> tags, List<String> excludedTags, List<String> names) {
    public static final TestFilter NONE = new TestFilter(List.of(), List.of(), List.of());

    /** Returns true if every test passes this filter. */
    public boolean isEmpty() {
        return equals(NONE);
    }

    /** Returns true if a test with the given tags passes this filter. */
    public boolean accepts(String test, List<String> own) {
        boolean hasWantedTag = tags.isEmpty() || !Collections.disjoint(tags, own);
        boolean hasExcludedTag = !Collections.disjoint(excludedTags, own);
        boolean hasWantedName = names.isEmpty() || names.stream().anyMatch(name -> matches(name, test));
        return hasWantedTag && !hasExcludedTag && hasWantedName;
    }

    /** Returns true if a name matches a pattern in which {@code *} stands for any text. */
    public static boolean matches(String pattern, String test) {
        return test.matches(Pattern.quote(pattern).replace("*", "\\E.*\\Q"));
    }
}
