package dev.heddle.probe;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The tests that a build tool is going to run, and those that its filters have examined. */
final class SelectedTests {
    /** The placeholder for tests that a framework does not name. */
    static final String UNNAMED = "";

    private final Map<String, Set<String>> selected = new TreeMap<>();
    private final Map<String, Set<String>> filtered = new HashMap<>();
    private final Set<String> nestedPrefixes = new HashSet<>();
    private final List<String> unsupported = new ArrayList<>();

    /**
     * Records a test.
     *
     * @param outer the outermost class of the test's container, or null
     * @param className the class of the test, which may be nested in that class
     * @param runs false if a filter is examining the test
     */
    void add(String outer, String className, String test, boolean runs) {
        boolean nested = outer != null && className.startsWith(outer + "$");
        String prefix = nested ? className.substring(outer.length() + 1).replace('$', '.') + "." : "";
        if (nested) {
            nestedPrefixes.add(prefix);
        }
        (runs ? selected : filtered).computeIfAbsent(nested ? outer : className, any -> new LinkedHashSet<>())
                .add(test.equals(UNNAMED) ? UNNAMED : prefix + test);
    }

    void addUnsupported(String name) {
        unsupported.add(name);
    }

    List<String> unsupported() {
        return new ArrayList<>(unsupported);
    }

    /** See {@link TestLaunch#tests}. */
    List<String> names() {
        List<String> names = new ArrayList<>();
        selected.forEach((className, tests) -> {
            if (tests.contains(UNNAMED)
                    || (!areOfOneNestedClass(tests) && tests.containsAll(filtered.getOrDefault(className, Set.of())))) {
                names.add(className);
            } else {
                tests.forEach(test -> names.add(className + "#" + test));
            }
        });
        return names;
    }

    /** Returns true if a nested class may have been selected by name, which hides the other tests from filters. */
    private boolean areOfOneNestedClass(Set<String> tests) {
        return nestedPrefixes.stream().anyMatch(prefix -> tests.stream().allMatch(test -> test.startsWith(prefix)));
    }
}
