package dev.heddle.api;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A node that is a process. Created by {@code Scenario.process} and {@link Scenario#server}. Each method changes this
 * object and returns it.
 */
public final class ProcessSpec implements NodeSpec<Object> {
    private final String name;
    final Settings settings;

    ProcessSpec(String name, String... arguments) {
        this(name, new Settings());
        settings.arguments.addAll(List.of(arguments));
    }

    private ProcessSpec(String name, Settings settings) {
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
        return with(own -> own.properties.put(key, Objects.requireNonNull(value, key)));
    }

    /** Sets an environment variable. */
    public ProcessSpec env(String variable, String value) {
        return with(own -> own.environment.put(variable, Objects.requireNonNull(value, variable)));
    }

    /** Writes a simulated file, such as a server's configuration, each time the process is about to start. */
    public ProcessSpec file(String path, String text) {
        return with(own -> own.files.put(path, Objects.requireNonNull(text, path)));
    }

    /**
     * Writes a simulated PKCS12 key store for a server that speaks TLS. Its certificate is valid for the
     * process's host names, and all processes in the scenario trust it.
     */
    public ProcessSpec keyStore(String path, String password) {
        return with(own -> own.keyStores.put(path, Objects.requireNonNull(password, "password")));
    }

    /** Adds a host name under which other processes reach this one, such as {@code zk.example.com}. */
    public ProcessSpec host(String hostName) {
        return with(own -> own.hosts.add(Objects.requireNonNull(hostName, "hostName")));
    }

    /**
     * Starts the process on an old version, which gets the same arguments, properties and environment; see
     * {@link ProcessScenario#upgradesFrom}.
     */
    @Experimental
    public ProcessSpec upgradesFrom(Program old) {
        return with(own -> own.old = Objects.requireNonNull(old, "old"));
    }

    /** Returns a renamed copy if this is a service node whose name is taken, and otherwise this process. */
    ProcessSpec distinctFrom(List<String> taken) {
        String free = name;
        for (int number = 2; settings.service != null && taken.contains(free); number++) {
            free = name + "-" + number;
        }
        return free.equals(name) ? this : new ProcessSpec(free, settings);
    }

    ProcessSpec with(Consumer<Settings> change) {
        change.accept(settings);
        return this;
    }

    @Override
    public String toString() {
        return name;
    }

    /** The description of a process. It is public only so that Heddle can read it. */
    @Experimental
    public static final class Settings {
        public final Map<String, String> properties = new TreeMap<>();
        public final Map<String, String> environment = new TreeMap<>();
        /** The contents of the machine's initial files, by path. */
        public final Map<String, String> files = new TreeMap<>();
        /** The machine's host names, other than its node name. */
        public final List<String> hosts = new ArrayList<>();
        public final List<String> arguments = new ArrayList<>();
        /** The program, or null if the process uses the scenario's classpath. */
        public @Nullable Program program;
        /** The version that runs until the node is upgraded, or null if there is only one. */
        public @Nullable Program old;
        /** The class that starts the process on the scenario's classpath, or null if it is not given by name. */
        public @Nullable String mainClass;
        /** The code that starts the process, or null for the main method of the program or the main class. */
        public ApplicationMain.@Nullable WithArguments main;
        public boolean server;
        /** The code of a client, whose machine counts as a server; null for other processes. */
        public Session.@Nullable Code client;
        /** The passwords of the machine's initial key stores, by path. */
        public final Map<String, String> keyStores = new TreeMap<>();
        /** The unresolved address of a server that is a service, or null. */
        public @Nullable InetSocketAddress service;
        /** Heddle's own code within a built-in server, or null. */
        public @Nullable Companion companion;

        /** The part of a built-in server that detects when the server is ready and executes client commands. */
        public interface Companion {
            boolean isReady();

            /**
             * Runs a command in the server's process, and delivers its reply later. An exception counts as an error
             * reply.
             */
            void execute(Object command, Consumer<Object> reply);
        }
    }
}
