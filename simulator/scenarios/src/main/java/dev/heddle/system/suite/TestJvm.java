package dev.heddle.system.suite;

import java.util.SortedMap;

/**
 * One of the JVMs in which a {@link TestProgram} runs.
 *
 * @param name the name of its node
 * @param type the test class that it runs
 * @param properties the system properties that it has in addition to those of the build. They are sorted, because
 *     iterating over {@code Map.of} would count as a test's use of randomness.
 */
public record TestJvm(String name, Class<?> type, SortedMap<String, String> properties) {}
