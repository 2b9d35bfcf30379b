package dev.heddle.api;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A node that is a process. Created by {@link Scenario#process}. The methods return changed copies.
 *
 * @param name the name of the node, which is also its host name
 * @param properties the system properties
 * @param environment the environment variables
 */
public record ProcessSpec(
        String name, ApplicationMain main, Map<String, String> properties, Map<String, String> environment)
        implements NodeSpec<Object> {

    public ProcessSpec {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(main, "main");
    }

    /** Sets a system property, as {@code java -Dname=value} does. Such properties override {@code application.conf}. */
    public ProcessSpec property(String key, String value) {
        return new ProcessSpec(name, main, with(properties, key, value), environment);
    }

    /** Sets an environment variable. */
    public ProcessSpec env(String variable, String value) {
        return new ProcessSpec(name, main, properties, with(environment, variable, value));
    }

    private static Map<String, String> with(Map<String, String> values, String key, String value) {
        Map<String, String> more = new TreeMap<>(values);
        more.put(key, Objects.requireNonNull(value, key));
        return more;
    }
}
