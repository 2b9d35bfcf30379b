package dev.heddle.system.suite;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A selection of tests from one class.
 *
 * <p>A test is named after its method, or its description in frameworks such as ScalaTest. The name of a test in a
 * nested class begins with that class, and the name of one invocation ends with its number: {@code WhenEmpty.pops[2]}.
 *
 * @param tests the names of the tests; empty for all
 */
public record TestSelection(String className, List<String> tests) {
    /** The prefix of a target that is a test, as in {@code test:CLASS#TEST}. */
    public static final String TARGET_PREFIX = "test:";
    /** Matches the number of a class's invocation, as in {@code [1].pops}, and any brackets that end a name. */
    private static final Pattern INVOCATION = Pattern.compile("^\\[\\d+]\\.|\\[.*?](?=$|[.\\[])", Pattern.DOTALL);

    /** The name that selects no test, and only asks the framework for all test names. */
    public static final String LIST = "(list)";

    public TestSelection {
        tests = List.copyOf(tests);
    }

    /** Parses {@code CLASS} or {@code CLASS#TEST}. */
    public static TestSelection parse(String name) {
        String[] parts = name.split("#", 2);
        return new TestSelection(parts[0], parts.length == 1 ? List.of() : List.of(parts[1]));
    }

    /**
     * Returns true if a test is selected. Selecting a method selects all its invocations, and selecting an invocation
     * also selects its method.
     */
    public boolean includes(String test) {
        return tests.isEmpty() || tests.stream().anyMatch(selected -> isOf(test, selected) || isOf(selected, test));
    }

    /**
     * Returns true if a test is named after the given method, or is one of its invocations. The name of an overloaded
     * method includes its parameters: {@code adds[int][2]} is an invocation of {@code adds[int]}.
     */
    public static boolean isOf(String test, String method) {
        if (test.equals(method) || method(test).equals(method)) {
            return true;
        }
        boolean isOverloaded = method.endsWith("]");
        return isOverloaded && test.startsWith(method + "[");
    }

    /** Returns the name of a test without its invocation numbers. */
    public static String method(String test) {
        return INVOCATION.matcher(test).replaceAll("");
    }

    /** Returns a selection of other tests from the same class. */
    public TestSelection with(List<String> others) {
        return new TestSelection(className, others);
    }
}
