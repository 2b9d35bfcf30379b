package dev.heddle.runner.suite;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;

/**
 * The test classes and their libraries.
 *
 * @param path the directories and jars
 * @param assertions true if {@code assert} statements are enabled
 */
public record TestClasses(List<Path> path, boolean assertions) {
    public TestClasses {
        path = List.copyOf(path);
    }

    /**
     * Returns classes with assertions enabled, as in Surefire and Gradle, unless this JVM was started with {@code -da}.
     */
    public static TestClasses on(List<Path> path) {
        return new TestClasses(path, ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .noneMatch(flag -> flag.equals("-da") || flag.equals("-disableassertions")));
    }

    /** Returns the classes of a test loaded by a build tool, with the tool's assertion setting. */
    static TestClasses of(Class<?> test) {
        return new TestClasses(TestClassPath.of(test), test.desiredAssertionStatus());
    }
}
