package dev.heddle.api.internal;

import dev.heddle.api.Commands;
import dev.heddle.api.Corruptions;
import dev.heddle.api.NodeSpec;
import dev.heddle.api.ProcessSpec;
import dev.heddle.api.Program;
import dev.heddle.api.Scenario;
import dev.heddle.api.Service;
import dev.heddle.api.States;
import dev.heddle.api.internal.command.Translation;
import dev.heddle.api.internal.reflection.Internals;
import dev.heddle.harness.fault.FaultKind;
import dev.heddle.harness.fault.Shutdown.Upgrade;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.Preferences;
import dev.heddle.harness.schedule.SessionPlan;
import dev.heddle.harness.schedule.StartDate;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.strategy.Limits;
import dev.heddle.harness.world.ServerFaults;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The settings that a {@link Scenario} collects. The scenario writes the fields, and the system reads them. */
public final class Definition {
    private static final int DEFAULT_CLIENTS = 2;
    /** The default number of commands if some of them are sessions, each of which makes several calls. */
    private static final int DEFAULT_SESSIONS = 12;
    private static final int MAX_SESSION_SEED = 999_999;
    private static final int MAX_SESSION_STEPS = 8;
    private static final int ROUNDS_WITH_SERVERS = 3;

    /** The default length for processes. It is a time, because heartbeats would use up a limit on deliveries. */
    private static final Limits PROCESS_LIMITS = Limits.ofTime(Duration.ofSeconds(90));

    /** The approximate time in which a cluster with default settings removes a crashed node. */
    private static final Duration CLUSTER_REACTION = Duration.ofSeconds(30);

    /** The time that the default length adds for each node that is upgraded. */
    private static final Duration UPGRADE_TIME = Duration.ofSeconds(40);

    /** The stand-ins that the running scenario method has created, or null outside of such a method. */
    private static final ThreadLocal<List<Service<?>>> STAND_INS = new ThreadLocal<>();

    public final List<Invariant> invariants = new ArrayList<>();
    /** The invariants that are checked only on request. */
    public final List<Invariant> optional = new ArrayList<>();
    /** The ids of the invariants that the scenario switches off. */
    public final List<String> skipped = new ArrayList<>();
    public final Set<FaultKind> tolerates = new HashSet<>();
    public final Map<String, Double> weights = new TreeMap<>();
    /** The texts in HOCON, of which each overrides those before it. */
    public final List<String> configs = new ArrayList<>();
    /** Starts a process and returns the receiver of its commands; null if the processes run their main methods. */
    public Supplier<Object> launcher;
    /** True if all nodes run the same code with the same settings, so that they cannot choose their own addresses. */
    public boolean identicalNodes;
    public boolean realRemoting;
    /** The old version of the application's processes that name none of their own, or null. */
    public Program old;
    /** The indexes of the servers, and of the programs without an actor library. */
    public final BitSet outsideCluster = new BitSet();
    /** The translations for the programs with an actor library. */
    public final List<Translation> translations = new ArrayList<>();
    public int clients = DEFAULT_CLIENTS;
    public Timing timing = Timing.SIMULATED;
    public int maxCommands = Preferences.DEFAULT.commands();
    public Duration maxClockSkew = Preferences.DEFAULT.maxClockSkew();
    /** The time that the wall clocks show when an execution begins. */
    public StartDate date = StartDate.DEFAULT;

    public ServerFaults serverFaults = ServerFaults.DEFAULT;
    public Limits limits;
    /** The number of rounds of an execution, or null if the scenario has not chosen it. */
    public Integer rounds;
    public Predicate<States> ready;
    public Duration settles = Duration.ZERO;
    /** The share of executions with a fair end, or null if the scenario has not chosen it. */
    public Double settleShare;
    public Function<Object, List<Object>> corruptions = Corruptions::ofRecord;
    /** The function that renders messages in schedules, or null for the default text. */
    public Function<Object, String> messageText;

    final ClientCommands commands = new ClientCommands();
    final List<Service<?>> services = new ArrayList<>();
    /** The property that reads acknowledged commands back, or null. */
    AcknowledgedCommands readBacks;

    private List<NodeSpec<?>> specs;
    private List<String> names;

    public Definition(List<? extends NodeSpec<?>> nodes) {
        setNodes(nodes);
        limits = hasProcesses() ? PROCESS_LIMITS : Limits.DEFAULT;
    }

    /** Checks and sets the nodes. Servers come last, so that the application's nodes keep their numbers. */
    private void setNodes(List<? extends NodeSpec<?>> nodes) {
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("a scenario needs at least one node: Scenario.of(node(…), …)");
        }
        Set<String> seen = new HashSet<>();
        for (NodeSpec<?> node : nodes) {
            if (node == null) {
                throw new IllegalArgumentException("a node of the scenario is null; create it before Scenario.of(…)");
            } else if (!seen.add(node.name())) {
                throw new IllegalArgumentException("two nodes are named '" + node.name() + "'; give each its own name");
            } else if (node instanceof ChildActor) {
                throw new IllegalArgumentException(
                        "'" + node.name() + "' is a child actor, not a node; pass child(…) to"
                                + " clientsSend, and its parent to Scenario.of");
            } else if (node.getClass() != nodes.get(0).getClass()) {
                throw new IllegalArgumentException("the node '" + node.name() + "' does not fit; the nodes must be"
                        + " either all from node(…) or all from process(…)");
            }
        }
        specs = List.copyOf(nodes.stream().sorted(Comparator.comparing(ProcessSettings::isServer)).toList());
        names = specs.stream().map(NodeSpec::name).toList();
    }

    public void addServer(ProcessSpec server) {
        if (!hasProcesses()) {
            throw new IllegalArgumentException("the server '" + server + "' needs nodes that are processes; create the"
                    + " scenario with Scenario.processes(…)");
        } else if (!ProcessSettings.isServer(server)) {
            throw new IllegalArgumentException("'" + server + "' is not a server; create it with Scenario.server(…),"
                    + " or pass it to Scenario.processes(…)");
        }
        InetSocketAddress address = ProcessSettings.of(server).service;
        if (address != null && specs.stream().anyMatch(other -> address.equals(ProcessSettings.of(other).service))) {
            throw new IllegalArgumentException("two services have the address " + address.getHostString() + ":"
                    + address.getPort() + "; let one service handle all its paths or databases");
        }
        setNodes(Stream.concat(specs.stream(), Stream.of(server)).toList());
    }

    /** Adds the machine of a client that is code, and the commands that start its sessions. */
    public void addClient(ProcessSpec machine) {
        if (!hasProcesses()) {
            throw new IllegalArgumentException("the client '" + machine + "' needs nodes that are processes; create"
                    + " the scenario with Scenario.processes(…)");
        } else if (machine.name().matches("c[0-9]+")) {
            throw new IllegalArgumentException("the name '" + machine + "' is reserved; give the client another one");
        } else if (!hasClients()) {
            invariants.add(new ClientAssertions());
        }
        addServer(machine);
        commands.add(names, List.of(machine), (draws, client) -> new SessionPlan(draws.between(1, MAX_SESSION_SEED),
                IntStream.rangeClosed(1, draws.between(1, MAX_SESSION_STEPS)).boxed().toList()).text());
    }

    /** Returns true if the scenario has a client that is code. */
    public boolean hasClients() {
        return hasProcesses() && specs.stream().anyMatch(node -> ProcessSettings.of(node).client != null);
    }

    /** Returns the nodes that are not servers. */
    public List<NodeSpec<?>> application() {
        return specs.stream().filter(node -> !ProcessSettings.isServer(node)).toList();
    }

    /** Returns the settings of the process with an index. */
    public ProcessSettings process(int node) {
        return ProcessSettings.of(specs.get(node));
    }

    /** Returns the version that a process runs until it is upgraded, or null if it has only one. */
    public Program oldVersion(int node) {
        return process(node).old != null || process(node).server ? process(node).old : old;
    }

    /** Returns true if a node counts for the application's cluster: for its discovery, its seeds and its majority. */
    public boolean canBeMember(int node) {
        return !outsideCluster.get(node);
    }

    /** Returns the translation for the objects of a program's class loader, or null for any other loader. */
    public Translation translation(ClassLoader loader) {
        for (Translation translation : translations) {
            if (translation.programLoader() == loader) {
                return translation;
            }
        }
        return null;
    }

    /** Returns the settings of a scenario, which has no public method for them. */
    public static Definition of(Scenario scenario) {
        return Internals.read(scenario, Definition.class);
    }

    /** Calls a scenario method, and assigns the stand-ins that it creates to the returned scenario. */
    public static Scenario collectStandIns(Supplier<Scenario> method) {
        List<Service<?>> created = new ArrayList<>();
        STAND_INS.set(created);
        try {
            Scenario scenario = method.get();
            if (scenario != null) {
                of(scenario).services.addAll(created);
            }
            return scenario;
        } finally {
            STAND_INS.remove();
        }
    }

    /** Adds a new stand-in to the scenario whose method is running, if there is one. */
    public static void created(Service<?> standIn) {
        if (STAND_INS.get() != null) {
            STAND_INS.get().add(standIn);
        }
    }

    public List<Service<?>> services() {
        return services;
    }

    /** Returns the nodes, in the order in which they start. */
    public List<NodeSpec<?>> specs() {
        return specs;
    }

    /** Returns the names of the nodes. */
    public List<String> nodes() {
        return names;
    }

    /** Returns true if the nodes are processes, and false if they are actors of one system. */
    public boolean hasProcesses() {
        return specs.get(0) instanceof ProcessSpec;
    }

    public ClientCommands clientCommands() {
        return commands;
    }

    /** Returns the clients' commands, or null if there are none. */
    public Commands commands() {
        return commands.all();
    }

    /** Returns the node that got a command, and the other nodes that the scenario certainly allows for it. */
    List<String> receiversLike(ClientEvent command) {
        String got = names.get(command.node());
        return names.stream().filter(node -> node.equals(got)
                || command.begins(ClientEvent.Role.COMMAND) && commands.canRedirect(command.text(), got, node))
                .toList();
    }

    /** Returns the length of a fair end, which lasts until the latest deadline of any property. */
    public Duration fairEnd() {
        return Stream.concat(Stream.of(settles), invariants.stream().map(Invariant::within))
                .filter(Objects::nonNull).max(Comparator.naturalOrder()).orElseThrow();
    }

    /** Throws if the length of a fair end is negative or too long. */
    public static void checkFairEnd(String name, Duration length) {
        if (length.isNegative() || length.toMillis() > Integer.MAX_VALUE) {
            throw new IllegalArgumentException(name + " must lie between 0 and 2^31 ms, was " + length);
        }
    }

    /** Returns the condition of {@link Scenario#readyWhen} for one execution, or null if there is none. */
    public Predicate<Cluster> newReadiness() {
        return ready == null ? null : new ReadyCondition(this);
    }

    /** Returns the settings of a search. By default, all executions have a fair end if a property has a deadline. */
    public Preferences preferences() {
        boolean live = invariants.stream().anyMatch(invariant -> invariant.within() != null);
        double share = settleShare != null ? settleShare : live ? 1 : Preferences.DEFAULT.settleShare();
        int most = maxCommands < 0 && hasClients() ? DEFAULT_SESSIONS : maxCommands;
        return new Preferences(timing, most, weights, maxClockSkew, share, limits.withRounds(rounds()),
                hasProcesses() ? CLUSTER_REACTION : Preferences.DEFAULT.reaction());
    }

    private int rounds() {
        if (rounds != null && rounds > 1 && !timing.simulated()) {
            throw new IllegalArgumentException("rounds need simulated time; remove rounds(…) or asynchronous()");
        }
        boolean startsSlowly = specs.stream().filter(ProcessSettings::isServer).map(ProcessSettings::of)
                .anyMatch(server -> server.service == null && server.client == null);
        return rounds != null ? rounds : startsSlowly ? ROUNDS_WITH_SERVERS : 1;
    }

    /** Declares the options that every scenario with processes has, and applies the user's settings. */
    public void apply(ScenarioSetup setup) {
        if (hasProcesses()) {
            realRemoting |= setup.option("remoting", "Heddle's fast transport, or Akka's own on the simulated TCP",
                    Remoting.FAST) == Remoting.REAL;
            prepareUpgrades();
        }
    }

    private void prepareUpgrades() {
        long upgraded = IntStream.range(0, specs.size()).filter(node -> oldVersion(node) != null).count();
        if (upgraded > 0) {
            tolerates.add(Upgrade.KIND);
            if (limits == PROCESS_LIMITS) {
                limits = Limits.ofTime(UPGRADE_TIME.multipliedBy(upgraded).plusNanos(limits.nanos()));
            }
        }
    }

    private enum Remoting {
        FAST, REAL
    }
}
