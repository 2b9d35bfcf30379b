package dev.heddle.maven;

import dev.heddle.runner.request.SpecNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The multi-JVM specs of a module. No Maven plugin can run them, so Heddle finds them by their names, and adds them to
 * the tests of the first plugin execution that has any.
 */
final class MultiJvmSpecs {
    /** The properties with which a user names the tests for the ScalaTest plugin, which finds node classes itself. */
    private static final List<String> SCALATEST_FILTERS =
            List.of("suites", "tests", "wildcardSuites", "membersOnlySuites");

    private final List<String> selected;
    private boolean areTaken;

    private MultiJvmSpecs(List<String> selected) {
        this.selected = selected;
    }

    static MultiJvmSpecs none() {
        return new MultiJvmSpecs(List.of());
    }

    /** Returns the specs in a directory of classes that the properties on the command line select. */
    static MultiJvmSpecs in(Path testClasses, Properties given) {
        if (!Files.isDirectory(testClasses) || SCALATEST_FILTERS.stream().anyMatch(given::containsKey)) {
            return none();
        }
        List<String> patterns = List.of(given.getProperty("test", "*").split(" *, *"));
        return new MultiJvmSpecs(
                SpecNames.in(testClasses).stream().filter(spec -> isSelected(spec, patterns)).toList());
    }

    boolean contains(String spec) {
        return selected.contains(spec);
    }

    /** Applies the common forms of Surefire's {@code -Dtest}: names with wildcards, and exclusions with {@code !}. */
    private static boolean isSelected(String spec, List<String> patterns) {
        List<String> included = patterns.stream().filter(pattern -> !pattern.startsWith("!")).toList();
        Stream<String> excluded =
                patterns.stream().filter(pattern -> pattern.startsWith("!")).map(pattern -> pattern.substring(1));
        boolean isIncluded = included.isEmpty() || included.stream().anyMatch(pattern -> matches(pattern, spec));
        // The tests of a spec depend on each other, so a pattern for some of them leaves all of them in.
        return isIncluded && excluded.noneMatch(pattern -> !pattern.contains("#") && matches(pattern, spec));
    }

    private static boolean matches(String pattern, String spec) {
        String name = SpecNames.of(
                pattern.replaceAll("^\\*\\*/|\\.(java|class)$", "").replace("**/", "*").replace('/', '.'));
        return spec.matches("(.*\\.)?" + Pattern.quote(name).replace("*", "\\E.*\\Q"));
    }

    /** Returns true if there are specs that no plugin execution has {@linkplain #addTo taken}. */
    boolean areLeft() {
        return !selected.isEmpty() && !areTaken;
    }

    /** Returns the tests of a plugin execution. Only the first call includes the specs, each under its own name. */
    List<String> addTo(List<String> ofPlugin) {
        List<String> tests = new ArrayList<>(ofPlugin);
        tests.removeIf(test -> selected.contains(SpecNames.of(test)));
        if (!areTaken) {
            tests.addAll(selected);
        }
        areTaken = true;
        return tests;
    }
}
