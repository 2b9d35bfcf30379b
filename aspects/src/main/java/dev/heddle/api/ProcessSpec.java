package dev.heddle.api;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A node that is a process with its own main method, arguments, system properties and environment. Created by
 * {@link Scenario#process}. Its name is also its host name. The methods return changed copies.
 */
public final class ProcessSpec extends NodeSpec<Object, Object> {

    final ApplicationMain main;
    final Map<String, String> properties;
    final Map<String, String> environment;

    ProcessSpec(String name, ApplicationMain main, Map<String, String> properties, Map<String, String> environment) {
        super(name);
        this.main = Objects.requireNonNull(main, "main");
        this.properties = properties;
        this.environment = environment;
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
