package dev.heddle.api;

import dev.heddle.api.internal.ProcessSettings;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * A node that is a process. Created by {@code Scenario.process} and {@link Scenario#server}. The methods return changed
 * copies.
 */
public final class ProcessSpec implements NodeSpec<Object> {
    private final String name;
    private final ProcessSettings settings;

    ProcessSpec(String name, String... arguments) {
        this(name, new ProcessSettings());
        settings.arguments.addAll(List.of(arguments));
    }

    private ProcessSpec(String name, ProcessSettings settings) {
        this.name = Objects.requireNonNull(name, "name");
        this.settings = settings;
    }

    /** Returns the name of the node, which is also its host name. */
    @Override
    public String name() {
        return name;
    }

    /** Sets a system property, as {@code java -Dname=value} does. Such properties override {@code application.conf}. */
    public ProcessSpec property(String key, String value) {
        return with(copy -> copy.properties.put(key, Objects.requireNonNull(value, key)));
    }

    /** Sets an environment variable. */
    public ProcessSpec env(String variable, String value) {
        return with(copy -> copy.environment.put(variable, Objects.requireNonNull(value, variable)));
    }

    /** Writes a simulated file, such as a server's configuration, before each start of the process. */
    public ProcessSpec file(String path, String text) {
        return with(copy -> copy.files.put(path, Objects.requireNonNull(text, path)));
    }

    /**
     * Writes a simulated key store of the type PKCS12, for a server that speaks TLS. Its certificate is valid for the
     * process's host names, and all processes of the scenario trust it.
     */
    public ProcessSpec keyStore(String path, String password) {
        return with(copy -> copy.keyStores.put(path, Objects.requireNonNull(password, "password")));
    }

    /** Adds a host name under which other processes reach this one, such as {@code zk.example.com}. */
    public ProcessSpec host(String hostName) {
        return with(copy -> copy.hosts.add(Objects.requireNonNull(hostName, "hostName")));
    }

    /**
     * Lets the process begin with an old version, which gets the same arguments, properties and environment; see
     * {@link Scenario#upgradesFrom}.
     */
    @Experimental
    public ProcessSpec upgradedFrom(Program old) {
        return with(copy -> copy.old = Objects.requireNonNull(old, "old"));
    }

    /** Returns a service's node with a name that is not taken, or any other process unchanged. */
    ProcessSpec distinctFrom(List<String> taken) {
        String free = name;
        for (int number = 2; settings.service != null && taken.contains(free); number++) {
            free = name + "-" + number;
        }
        return free.equals(name) ? this : new ProcessSpec(free, settings);
    }

    ProcessSpec with(Consumer<ProcessSettings> change) {
        ProcessSettings copy = settings.copy();
        change.accept(copy);
        return new ProcessSpec(name, copy);
    }

    @Override
    public String toString() {
        return name;
    }
}
