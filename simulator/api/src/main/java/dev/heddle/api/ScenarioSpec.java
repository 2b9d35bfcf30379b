package dev.heddle.api;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings collected by a {@link Scenario}. It is public only so that Heddle can read it; scenarios do not use
 * it. A field is null if the scenario has not set it.
 */
@Experimental
public final class ScenarioSpec {
    public final List<Service<?>> services = new ArrayList<>();
    public final List<CommandSpec> commands = new ArrayList<>();
    /** The commands whose serial runs are the specification, in their order. */
    public final List<CommandSpec> listedCommands = new ArrayList<>();

    public final List<Commands> customCommands = new ArrayList<>();
    public final List<Class<?>> commandClasses = new ArrayList<>();
    public final List<Property> properties = new ArrayList<>();
    /** The properties that are checked only on request. */
    public final List<Property> optional = new ArrayList<>();
    /** The ids of the disabled properties. */
    public final List<String> skipped = new ArrayList<>();
    /** The names of the fields that the comparisons with serial runs leave out. */
    public final List<String> ignoredFields = new ArrayList<>();
    /** The names of the waived obligations. */
    public final List<String> waivers = new ArrayList<>();
    /** The test for the replies by which a follower refuses a command, or null if the scenario declares none. */
    public @Nullable Predicate<Object> followerRefusal;
    /** The signatures of the accepted failures and questions. */
    public final List<String> accepted = new ArrayList<>();
    /** The HTTP statuses that count as a success, by request. */
    public final Map<String, Integer> statuses = new TreeMap<>();
    public final Set<Fault> faults = EnumSet.noneOf(Fault.class);
    public final List<LimitSpec> lossLimits = new ArrayList<>();
    public final Map<EventKind, Double> weights = new EnumMap<>(EventKind.class);
    /** The HOCON settings. Later entries override earlier ones. */
    public final List<String> configs = new ArrayList<>();
    public Function<Object, List<Object>> corruptions = Corruptions::ofRecord;
    public Duration recovery = Duration.ZERO;
    public int clients = 2;
    /** True if all nodes run the same code with the same settings, so that they cannot choose their own addresses. */
    public boolean identicalNodes;
    public boolean realRemoting;
    public boolean livenessProbe;
    public boolean asynchronous;
    public boolean serversLosePower;
    /** Starts a process in place of its main method, and returns the receiver of its commands. */
    public @Nullable Supplier<Object> launcher;
    /** The old version for application processes that do not specify their own. */
    public @Nullable Program old;
    public @Nullable RequestFile requestFile;
    public @Nullable LoadSpec load;
    public ClientWorkload.@Nullable Settings workload;
    public @Nullable Integer maxCommands;
    public @Nullable Integer rounds;
    public @Nullable Duration runsFor;
    public @Nullable Duration maxClockSkew;
    public @Nullable Instant beginsAt;
    public @Nullable Double serverFaults;
    public @Nullable Double recoveryShare;
    public @Nullable Predicate<States> ready;
    public @Nullable Function<Object, String> messageText;
    private List<NodeSpec<?>> specs = List.of();
    private List<String> names = List.of();

    /**
     * A kind of command that clients send.
     *
     * @param generator null if the command starts a session on a client's machine
     */
    @Experimental
    public record CommandSpec(List<NodeSpec<?>> receivers, Commands.@Nullable AskGenerator generator) {}

    /**
     * A file of HTTP requests.
     *
     * @param environment null for the default environment
     */
    @Experimental
    public record RequestFile(String name, @Nullable String environment) {}

    /** The arguments of {@link Scenario#atMost}. */
    @Experimental
    public record LimitSpec(int nodes, Loss loss, Duration recovery) {}

    /** The arguments of {@link Scenario#load(int, Duration)}. */
    @Experimental
    public record LoadSpec(int requestsPerSecond, Duration rampUp) {}

    ScenarioSpec(List<? extends NodeSpec<?>> nodes) {
        setNodes(nodes);
    }

    public static ScenarioSpec of(Scenario scenario) {
        return ((ScenarioBuilder<?>) scenario).spec;
    }

    /** Calls a scenario method, and adds the fakes that it creates to the resulting spec. */
    public static ScenarioSpec ofMethod(Supplier<Scenario> method) {
        Fake.CREATED.set(new ArrayList<>());
        try {
            ScenarioSpec spec = of(method.get());
            spec.services.addAll(Fake.CREATED.get());
            spec.addClientsOfWorkload();
            return spec;
        } finally {
            Fake.CREATED.remove();
        }
    }

    /** Adds the workload's machines, which may be chosen after the workload was passed to the scenario. */
    private void addClientsOfWorkload() {
        int machines = workload == null || workload.clients == null ? 0 : workload.clients.machines();
        for (int i = 1; i <= machines && specs.get(0) instanceof ProcessSpec; i++) {
            addServer(new ProcessSpec("client" + i).with(settings -> {
                settings.server = true;
                settings.client = session -> {};
            }));
        }
    }

    /** Returns the nodes, in the order in which they start. */
    public List<NodeSpec<?>> nodes() {
        return specs;
    }

    public List<String> nodeNames() {
        return names;
    }

    public static ProcessSpec.Settings settingsOf(NodeSpec<?> process) {
        return ((ProcessSpec) process).settings;
    }

    public static boolean isServer(NodeSpec<?> node) {
        return node instanceof ProcessSpec process && process.settings.server;
    }

    /** Checks and sets the nodes. Servers come last, so that the application's nodes keep their numbers. */
    private void setNodes(List<? extends NodeSpec<?>> nodes) {
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("a scenario needs at least one node: Scenario.of(node(…), …)");
        }
        Set<String> seen = new HashSet<>();
        for (NodeSpec<?> node : nodes) {
            if (node == null) {
                throw new IllegalArgumentException("a node in the scenario is null; create it before Scenario.of(…)");
            }
            if (!seen.add(node.name())) {
                throw new IllegalArgumentException("two nodes are named '" + node.name() + "'; names must be unique");
            }
        }
        List<? extends NodeSpec<?>> application = nodes.stream().filter(node -> !isServer(node)).toList();
        List<? extends NodeSpec<?>> servers = nodes.stream().filter(ScenarioSpec::isServer).toList();
        specs = List.copyOf(concat(application, servers));
        names = specs.stream().map(NodeSpec::name).toList();
    }

    void addServer(ProcessSpec server) {
        if (!isServer(server)) {
            throw new IllegalArgumentException("'" + server + "' is not a server; create it with Scenario.server(…),"
                    + " or pass it to Scenario.processes(…)");
        }
        InetSocketAddress address = settingsOf(server).service;
        if (address != null && specs.stream().anyMatch(other -> address.equals(settingsOf(other).service))) {
            throw new IllegalArgumentException("two services have the address " + address.getHostString() + ":"
                    + address.getPort() + "; use a single service for all paths or databases at that address");
        }
        setNodes(Stream.concat(specs.stream(), Stream.of(server.distinctFrom(names))).toList());
    }

    /** Returns the nodes that are not servers. */
    List<NodeSpec<?>> application() {
        return specs.stream().filter(node -> !isServer(node)).toList();
    }

    @SafeVarargs
    static List<NodeSpec<?>> concat(List<? extends NodeSpec<?>> first, List<? extends NodeSpec<?>>... more) {
        List<NodeSpec<?>> all = new ArrayList<>(first);
        for (List<? extends NodeSpec<?>> others : more) {
            all.addAll(others);
        }
        return all;
    }

    /** Validates and returns the length of a recovery phase. Throws if it is negative or too long. */
    static Duration deadline(String name, Duration length) {
        if (length.isNegative() || length.toMillis() > Integer.MAX_VALUE) {
            throw new IllegalArgumentException(name + " must be between 0 and 2^31 ms, was " + length);
        }
        return length;
    }
}
