package dev.heddle.system.suite;

import java.util.Map;

/**
 * One of the JVMs in which a {@link TestProgram} runs.
 *
 * @param name the name of its node
 * @param type the test class that it runs
 * @param properties the system properties that it has in addition to those of the build
 */
public record TestJvm(String name, Class<?> type, Map<String, String> properties) {}
