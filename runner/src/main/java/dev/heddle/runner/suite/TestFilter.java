package dev.heddle.runner.suite;

import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.runner.RunControl;
import dev.heddle.runner.UsageException;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A filter by tags and names. It is applied before a search, so a saved schedule lists its tests and needs no filter.
 *
 * @param tags a test must have one of these tags; empty for any test
 * @param names a test's name must match one of these patterns, with {@code *} for any text; empty for any test
 */
public record TestFilter(List<String> tags, List<String> excludedTags, List<String> names) {
    public static final TestFilter NONE = new TestFilter(List.of(), List.of(), List.of());

    private static final int NAMED_TESTS = 5;

    /**
     * Returns the tests that pass the filter. They are listed in a simulation, as that runs a suite's constructor.
     *
     * @param notes receives a note for each class that is kept whole, because its framework cannot list its tests
     */
    public List<TestSelection> apply(TestClasses classes, List<TestSelection> all, Consumer<String> notes) {
        if (tags.isEmpty() && excludedTags.isEmpty() && names.isEmpty()) {
            return all;
        }
        List<TestSelection> kept = new ArrayList<>();
        try (TestExecutor executor = new TestExecutor(classes, RunControl.NONE)) {
            for (TestSelection selection : all) {
                TestProgress listed = list(selection, executor);
                List<String> selected = listed.planned().stream().filter(selection::includes).toList();
                List<String> tests = selected.stream().filter(test -> accepts(test, listed.tags(test))).toList();
                if (listed.planned().isEmpty()) {
                    notes.accept("cannot list the tests of " + selection.className() + ", so they are not filtered");
                }
                if (tests.equals(selected)) {
                    kept.add(selection);
                } else if (!tests.isEmpty()) {
                    kept.add(selection.with(tests));
                }
            }
        }
        return kept;
    }

    /**
     * Replaces each test name that has a {@code *} by the names that it matches, and drops the classes without any.
     *
     * @throws UsageException if such a name matches no test in any class
     */
    public static List<TestSelection> expandWildcards(TestClasses classes, List<TestSelection> all) {
        Set<String> unmatched = all.stream().flatMap(selection -> selection.tests().stream())
                .filter(TestFilter::hasWildcard).collect(Collectors.toCollection(TreeSet::new));
        Set<String> existing = new TreeSet<>();
        List<TestSelection> expanded = new ArrayList<>();
        try (TestExecutor executor = new TestExecutor(classes, RunControl.NONE)) {
            for (TestSelection selection : all) {
                boolean needsList = selection.tests().stream().anyMatch(TestFilter::hasWildcard);
                List<String> listed = needsList ? list(selection, executor).planned() : List.of();
                if (listed.isEmpty()) {
                    // If a framework cannot list its tests, the star may still be part of a name.
                    selection.tests().forEach(unmatched::remove);
                    expanded.add(selection);
                    continue;
                }
                existing.addAll(listed);
                selection.tests().stream().filter(name -> !expand(name, listed).isEmpty()).forEach(unmatched::remove);
                List<String> tests =
                        selection.tests().stream().flatMap(name -> expand(name, listed).stream()).distinct().toList();
                if (!tests.isEmpty()) {
                    expanded.add(selection.with(tests));
                }
            }
        }
        if (!unmatched.isEmpty()) {
            throw new UsageException("no test matches '" + unmatched.iterator().next() + "' (known tests: "
                    + Excerpt.ofList(List.copyOf(existing), NAMED_TESTS) + ")");
        }
        return expanded;
    }

    private static boolean hasWildcard(String name) {
        return name.contains("*");
    }

    private static List<String> expand(String name, List<String> listed) {
        return hasWildcard(name) ? listed.stream().filter(test -> matches(name, test)).toList() : List.of(name);
    }

    private static boolean matches(String pattern, String test) {
        return test.matches(Pattern.quote(pattern).replace("*", "\\E.*\\Q"));
    }

    static TestProgress list(TestSelection selection, TestExecutor executor) {
        try {
            Interleaving listing = Interleaving.fixed(selection.with(List.of(TestSelection.LIST)));
            return executor.replay(listing, TestExecutor.NO_FOCUS).progress();
        } catch (RuntimeException | LinkageError broken) {
            // The search reports this as a failure of the class, and goes on with the others.
            executor.reload();
            return new TestProgress(() -> 0);
        }
    }

    private boolean accepts(String test, List<String> own) {
        boolean hasWantedTag = tags.isEmpty() || !Collections.disjoint(tags, own);
        boolean hasExcludedTag = !Collections.disjoint(excludedTags, own);
        boolean hasWantedName = names.isEmpty() || names.stream().anyMatch(name -> matches(name, test));
        return hasWantedTag && !hasExcludedTag && hasWantedName;
    }
}
