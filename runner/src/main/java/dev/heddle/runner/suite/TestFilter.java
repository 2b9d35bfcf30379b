package dev.heddle.runner.suite;

import dev.heddle.runner.RunControl;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * A filter by tags and names. It is applied before a search, so a saved schedule lists its tests and needs no filter.
 *
 * @param tags a test must have one of these tags; empty for any test
 * @param names a test's name must match one of these patterns, with {@code *} for any text; empty for any test
 */
public record TestFilter(List<String> tags, List<String> excludedTags, List<String> names) {
    public static final TestFilter NONE = new TestFilter(List.of(), List.of(), List.of());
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

    private static TestProgress list(TestSelection selection, TestExecutor executor) {
        try {
            return executor.replay(Interleaving.fixed(selection.with(List.of(TestSelection.LIST)), null), "")
                    .progress();
        } catch (RuntimeException | LinkageError broken) {
            // The search reports this as a failure of the class, and goes on with the others.
            executor.reload();
            return new TestProgress(() -> 0);
        }
    }

    private boolean accepts(String test, List<String> own) {
        return (tags.isEmpty() || !Collections.disjoint(tags, own)) && Collections.disjoint(excludedTags, own)
                && (names.isEmpty() || names.stream().map(name -> Pattern.quote(name).replace("*", "\\E.*\\Q"))
                        .anyMatch(test::matches));
    }
}
