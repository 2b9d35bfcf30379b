package dev.heddle.api;

import akka.actor.AddressFromURIString;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.heddle.harness.fault.FaultKind;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.run.Preferences;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.strategy.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The settings that a {@link Scenario} collects, and that Heddle's adapter reads. */
public final class Definition {
    private static final int DEFAULT_CLIENTS = 2;
    /**
     * The default length of a cluster's executions. It is a time, because heartbeats and idle timers would use up a
     * limit on deliveries.
     */
    static final Limits CLUSTER_LIMITS = Limits.ofTime(Duration.ofSeconds(90));

    /** The approximate time in which a cluster with default settings removes a crashed node. */
    private static final Duration CLUSTER_REACTION = Duration.ofSeconds(30);

    /** The nodes by name, in the order in which they start. */
    final Map<String, NodeSpec<?, ?>> nodes = new LinkedHashMap<>();
    final ClientCommands commands = new ClientCommands();
    final List<Invariant> invariants = new ArrayList<>();
    final List<Invariant> optionalInvariants = new ArrayList<>();
    final List<String> skipped = new ArrayList<>();
    final Map<String, Double> weights = new TreeMap<>();
    /** The start-up code of a cluster node by its number from 1, or null if the scenario is not a cluster. */
    IntFunction<Object> application;
    /** True if the nodes run main methods; false if Heddle creates their actor systems, as members of a cluster. */
    boolean runsMain;
    /** True if all nodes run the same code with the same settings, so that they cannot choose their own addresses. */
    boolean identicalNodes;
    boolean realRemoting;
    /** The property that reads acknowledged commands back, or null. */
    AcknowledgedCommands readBacks;
    final List<Service<?>> services = new ArrayList<>();
    int clients = DEFAULT_CLIENTS;
    Set<FaultKind> tolerates = Set.of();
    Timing timing = Timing.SIMULATED;
    int maxCommands = Preferences.DEFAULT.commands();
    Duration maxClockSkew = Preferences.DEFAULT.maxClockSkew();
    Limits limits = Limits.DEFAULT;
    Predicate<States> ready;
    Duration settles = Duration.ZERO;

    /** The share of executions with a fair end, or null if the scenario has not chosen it. */
    Double settleShare;

    Function<Object, List<Object>> corruptions = Corruptions::ofRecord;
    Function<Object, String> messageText;

    /** The texts in HOCON, of which each overrides those before it. */
    final List<String> configs = new ArrayList<>();
    private final List<String> names;
    private String systemName;

    Definition(List<? extends NodeSpec<?, ?>> specs) {
        if (specs.isEmpty()) {
            throw new IllegalArgumentException("a scenario needs at least one node: Scenario.of(node(…), …)");
        }
        for (NodeSpec<?, ?> node : specs) {
            if (node == null) {
                throw new IllegalArgumentException("a node of the scenario is null; create it before Scenario.of(…)");
            } else if (nodes.put(node.name, node) != null) {
                throw new IllegalArgumentException("two nodes are named '" + node.name + "'; give each its own name");
            }
        }
        names = List.copyOf(nodes.keySet());
    }

    /** Returns the settings of a scenario. */
    public static Definition of(Scenario scenario) {
        return scenario.definition;
    }

    /** Calls a scenario method, and assigns the stand-ins that it creates to the returned scenario. */
    public static Scenario collectStandIns(Supplier<Scenario> method) {
        List<Service<?>> created = new ArrayList<>();
        StandIn.CREATED.set(created);
        try {
            Scenario scenario = method.get();
            if (scenario != null) {
                scenario.definition.services.addAll(created);
            }
            return scenario;
        } finally {
            StandIn.CREATED.remove();
        }
    }

    public List<Service<?>> services() {
        return services;
    }

    public List<String> nodes() {
        return names;
    }

    public ActorFactory<?> actor(String node) {
        return nodes.get(node).actor;
    }

    /** Returns the messages that a node's actor receives at each start. */
    public List<Function<NodeContext, Object>> firstMessages(String node) {
        return nodes.get(node).firstMessages;
    }

    /** Returns the function that reads the state of a node from its actor; the result is null if there is none. */
    public Function<Object, NodeView> view(NodeContext node) {
        NodeSpec<?, ?> spec = nodes.get(node.name());
        if (spec.state == null) {
            return actor -> new ActorView(actor, actor, node.incarnation());
        }
        return actor -> spec.stateOwner != null && !spec.stateOwner.isInstance(actor)
                ? null
                : ActorView.of(actor, spec.state.apply(actor), node.incarnation());
    }

    /** Returns the clients' commands, or null if there are none. */
    public Commands commands() {
        return commands.all();
    }

    public int clients() {
        return clients;
    }

    public List<Invariant> invariants() {
        return List.copyOf(invariants);
    }

    public List<Invariant> optionalInvariants() {
        return List.copyOf(optionalInvariants);
    }

    /** Returns the ids of the invariants that the scenario switches off. */
    public List<String> skipped() {
        return List.copyOf(skipped);
    }

    /** Returns the length of a fair end, which lasts until the latest deadline of any property. */
    public Duration settles() {
        return Stream.concat(Stream.of(settles), invariants.stream().map(Invariant::within))
                .filter(Objects::nonNull).max(Comparator.naturalOrder()).orElseThrow();
    }

    /** Throws if the length of a fair end is negative or too long. */
    static void checkFairEnd(String name, Duration length) {
        if (length.isNegative() || length.toMillis() > Integer.MAX_VALUE) {
            throw new IllegalArgumentException(name + " must lie between 0 and 2^31 ms, was " + length);
        }
    }

    /** Returns the condition of {@link Scenario#readyWhen} for one execution, or null if there is none. */
    public Predicate<Cluster> newReadiness() {
        return ready == null ? null : new ReadyCondition(this);
    }

    public Set<FaultKind> tolerates() {
        return tolerates;
    }

    public Preferences preferences() {
        return new Preferences(timing, maxCommands, weights, maxClockSkew, settleShare(), limits,
                application == null ? Preferences.DEFAULT.reaction() : CLUSTER_REACTION);
    }

    /** Returns the share of executions with a fair end. By default all have one if a property has a deadline. */
    private double settleShare() {
        boolean live = invariants.stream().anyMatch(invariant -> invariant.within() != null);
        return settleShare != null ? settleShare : live ? 1 : Preferences.DEFAULT.settleShare();
    }

    public Function<Object, List<Object>> corruptions() {
        return corruptions;
    }

    /** Returns the scenario's own settings, which are not resolved yet. */
    public Config config() {
        return configs.stream().map(ConfigFactory::parseString)
                .reduce(ConfigFactory.empty(), (earlier, later) -> later.withFallback(earlier));
    }

    /** Returns the start-up code of a cluster's nodes, or null if the nodes are actors of one system. */
    public IntFunction<Object> application() {
        return application;
    }

    /** Returns true if the nodes run the application's main methods, which create the actor systems. */
    public boolean runsMain() {
        return runsMain;
    }

    /** Returns true if all nodes have the same code and settings. */
    public boolean hasIdenticalNodes() {
        return identicalNodes;
    }

    /** Returns true if Akka's own transport runs on the simulated TCP. */
    public boolean usesRealRemoting() {
        return realRemoting;
    }

    /** Returns the system properties that the scenario sets for a node. */
    public Map<String, String> properties(String node) {
        return nodes.get(node) instanceof ProcessSpec process ? process.properties : Map.of();
    }

    /** Returns the environment variables that the scenario sets for a node. */
    public Map<String, String> environment(String node) {
        return nodes.get(node) instanceof ProcessSpec process ? process.environment : Map.of();
    }

    /** Declares the options that every scenario with processes has, and applies their values. */
    public void applyOptions(Setup setup) {
        if (application != null) {
            realRemoting |= setup.option("remoting", "Heddle's fast transport, or Akka's own on the simulated TCP",
                    Remoting.FAST) == Remoting.REAL;
        }
    }

    private enum Remoting { FAST, REAL }

    /** Returns the function that renders messages in schedules, or null for the default text. */
    public Function<Object, String> messageText() {
        return messageText;
    }

    /** Returns the name for the actor systems of a cluster, which must be the name in the addresses of seed nodes. */
    String systemName() {
        if (systemName == null) {
            List<String> seeds = config().withFallback(ConfigFactory.load()).resolve()
                    .getConfig("akka").getStringList("cluster.seed-nodes");
            systemName = seeds.isEmpty() ? "cluster" : AddressFromURIString.parse(seeds.get(0)).system();
        }
        return systemName;
    }
}
