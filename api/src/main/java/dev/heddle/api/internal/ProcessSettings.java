package dev.heddle.api.internal;

import dev.heddle.api.ApplicationMain;
import dev.heddle.api.NodeSpec;
import dev.heddle.api.ProcessSpec;
import dev.heddle.api.Program;
import dev.heddle.api.Session;
import dev.heddle.api.internal.reflection.Internals;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The settings that a {@link ProcessSpec} collects. The spec writes the fields, and the system reads them. */
public final class ProcessSettings {
    public final Map<String, String> properties = new TreeMap<>();
    public final Map<String, String> environment = new TreeMap<>();
    /** The texts of the files that the machine has from the beginning, by their paths. */
    public final Map<String, String> files = new TreeMap<>();
    /** The host names of the machine, other than the name of its node. */
    public final List<String> hosts = new ArrayList<>();
    public final List<String> arguments = new ArrayList<>();
    /** The program, or null if the process has the scenario's class path. */
    public Program program;
    /** The version that runs until the node is upgraded, or null if there is only one. */
    public Program old;
    /** The code that starts the process, or null for the main method of the {@link #program}. */
    public ApplicationMain.WithArguments main;
    public boolean server;
    /** The code of a client, whose machine counts as a server; null for other processes. */
    public Session.Code client;
    /** The passwords of the key stores that the machine has from the beginning, by their paths. */
    public final Map<String, String> keyStores = new TreeMap<>();
    /** The unresolved address of a server that is a service, or null. */
    public InetSocketAddress service;
    /** Heddle's own code within a ready-made server, or null. */
    public Companion companion;

    /** The part of a ready-made server that knows when the server is ready, and carries out clients' commands. */
    public interface Companion {
        boolean isReady();

        /** Runs a command in the server's process, and passes on its answer later. An exception is an error. */
        void execute(Object command, Consumer<Object> answer);
    }

    /** Returns the settings of a process, which has no public method for them. */
    public static ProcessSettings of(NodeSpec<?> process) {
        return Internals.read(process, ProcessSettings.class);
    }

    public static boolean isServer(NodeSpec<?> node) {
        return node instanceof ProcessSpec && of(node).server;
    }

    public ProcessSettings copy() {
        ProcessSettings copy = new ProcessSettings();
        copy.properties.putAll(properties);
        copy.environment.putAll(environment);
        copy.files.putAll(files);
        copy.hosts.addAll(hosts);
        copy.arguments.addAll(arguments);
        copy.program = program;
        copy.old = old;
        copy.main = main;
        copy.server = server;
        copy.client = client;
        copy.keyStores.putAll(keyStores);
        copy.service = service;
        copy.companion = companion;
        return copy;
    }
}
