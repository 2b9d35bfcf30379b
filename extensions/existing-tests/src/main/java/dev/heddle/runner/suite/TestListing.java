package dev.heddle.runner.suite;

import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.runner.RunControl;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.request.TestFilter;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Filters and wildcards, which must first list a class's tests. */
final class TestListing {
    private static final int NAMED_TESTS = 5;

    private TestListing() {}

    /**
     * Returns the tests that pass a filter. They are listed in a simulation, as that runs a suite's constructor.
     *
     * @param notes receives a note for each class that is kept whole, because its framework cannot list its tests
     */
    static List<TestSelection> filter(TestFilter filter, TestClasses classes, List<TestSelection> all,
            Consumer<String> notes) {
        if (filter.isEmpty()) {
            return all;
        }
        List<TestSelection> kept = new ArrayList<>();
        try (TestExecutor executor = new TestExecutor(classes, RunControl.NONE)) {
            for (TestSelection selection : all) {
                TestProgress listed = list(selection, executor);
                List<String> selected = listed.planned().stream().filter(selection::includes).toList();
                List<String> tests = selected.stream().filter(test -> filter.accepts(test, listed.tags(test))).toList();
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
    static List<TestSelection> expandWildcards(TestClasses classes, List<TestSelection> all) {
        Set<String> unmatched = all.stream().flatMap(selection -> selection.tests().stream())
                .filter(TestListing::hasWildcard).collect(Collectors.toCollection(TreeSet::new));
        Set<String> existing = new TreeSet<>();
        List<TestSelection> expanded = new ArrayList<>();
        try (TestExecutor executor = new TestExecutor(classes, RunControl.NONE)) {
            for (TestSelection selection : all) {
                boolean needsList = selection.tests().stream().anyMatch(TestListing::hasWildcard);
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
        return hasWildcard(name) ? listed.stream().filter(test -> TestFilter.matches(name, test)).toList()
                : List.of(name);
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
}
