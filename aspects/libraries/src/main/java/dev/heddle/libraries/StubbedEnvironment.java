package dev.heddle.libraries;

import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.Carrier;
import java.util.Deque;
import java.util.Map;
import java.util.Set;

/** The methods of System Stubs' {@code EnvironmentVariableMocker}, for the environment of the calling process. */
public final class StubbedEnvironment {
    private StubbedEnvironment() {}

    /** Fills in a map with the current variables, and makes it the environment. The test may continue to modify it. */
    @SuppressWarnings("unchecked")
    public static void push(Object map, Set<?> removed) {
        Map<String, String> variables = (Map<String, String>) map;
        System.getenv().entrySet().stream().filter(entry -> !variables.containsKey(entry.getKey()))
                .forEach(entry -> variables.put(entry.getKey(), entry.getValue()));
        variables.keySet().removeAll(removed);
        stack().push(variables);
    }

    /** Returns true if the map was in use. */
    public static boolean remove(Object map) {
        return stack().removeIf(variables -> variables == map);
    }

    /** Returns true if the original environment has been restored. */
    public static boolean pop() {
        stack().poll();
        return stack().isEmpty();
    }

    private static Deque<Map<String, String>> stack() {
        Carrier.current().dependsOnProcess();
        return SimulatedProcess.current().stubbedEnvironments();
    }
}
