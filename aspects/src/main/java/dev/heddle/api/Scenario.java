package dev.heddle.api;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import dev.heddle.harness.fault.FaultKind;
import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.strategy.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A system of actors to test: its nodes, the commands of its clients, and the properties that must hold.
 *
 * <p>Define a scenario in a method that takes either no parameters or a {@link Setup}:
 *
 * <pre>{@code
 * static Scenario shop() {
 *     var warehouse = node("warehouse", n -> new Warehouse());
 *     var shop = node("shop", n -> new Shop(n.ref("warehouse")));
 *     return Scenario.of(shop, warehouse)
 *             .clientsSend(shop, rng -> "buy")
 *             .always("nothing-oversold", s -> s.of(warehouse).left() >= 0);
 * }
 * }</pre>
 *
 * <p>The methods that add something return this scenario. Those that add properties are declared in {@link
 * ScenarioProperties}.
 */
public final class Scenario extends ScenarioProperties {
    private Scenario(List<? extends NodeSpec<?, ?>> nodes) {
        super(new Definition(nodes));
    }

    /**
     * Describes a node.
     *
     * @param name the name in schedules and reports
     * @param actor creates the node's actor at each start of the node: a new {@code Actor}, the {@code Behavior} of a
     *     typed actor, or {@code Props}
     */
    public static <A> NodeSpec<A, A> node(String name, ActorFactory<A> actor) {
        return NodeSpec.of(name, actor);
    }

    /**
     * Describes several nodes of a kind: {@code nodes(3, i -> node("n" + i, n -> new Worker()))}.
     *
     * @param node describes the node with this number, which counts from 1
     */
    public static <A, S> List<NodeSpec<A, S>> nodes(int count, IntFunction<NodeSpec<A, S>> node) {
        return IntStream.rangeClosed(1, count).mapToObj(node).toList();
    }

    /** Creates a scenario with these nodes, which start in this order. */
    public static Scenario of(NodeSpec<?, ?>... nodes) {
        return new Scenario(Arrays.asList(nodes));
    }

    /** Creates a scenario with the nodes of these lists, which start in this order. */
    @SafeVarargs
    public static Scenario of(List<? extends NodeSpec<?, ?>> nodes, List<? extends NodeSpec<?, ?>>... more) {
        List<NodeSpec<?, ?>> all = new ArrayList<>(nodes);
        for (List<? extends NodeSpec<?, ?>> others : more) {
            all.addAll(others);
        }
        return new Scenario(all);
    }

    /**
     * Creates a scenario of a cluster, whose nodes are called {@code n1}, {@code n2} and so on. Each node is a separate
     * actor system.
     *
     * @param application starts the application's actors. Clients' commands go to the actor that it returns.
     */
    public static Scenario cluster(int size, Function<ActorSystem<Void>, ?> application) {
        Scenario scenario = new Scenario(numbered(size), (definition, node) ->
                application.apply(Adapter.toTyped(akka.actor.ActorSystem.create(definition.systemName()))));
        scenario.definition.identicalNodes = true;
        return scenario;
    }

    /**
     * Creates a scenario whose nodes {@code n1}, {@code n2} and so on are processes that run the application's own
     * {@code main} method. Clients' commands go to its HTTP server, or to the guardian of its actor system.
     */
    public static Scenario processes(int size, ApplicationMain main) {
        Scenario scenario = processes(size, node -> main.run());
        scenario.definition.identicalNodes = true;
        return scenario;
    }

    /** Creates a scenario of processes that start differently, for example with different roles. */
    public static Scenario processes(int size, ApplicationMain.OfNode main) {
        return processes(numbered(size), main);
    }

    /** Creates a scenario of processes that each have their own name, main method and settings. */
    public static Scenario processes(ProcessSpec... processes) {
        return processes(Arrays.asList(processes), node -> processes[node - 1].main.run());
    }

    /** Describes a process: {@code process("worker", Worker::main, "--port", "7002").env("ROLE", "backend")}. */
    public static ProcessSpec process(String name, ApplicationMain.WithArguments main, String... arguments) {
        return new ProcessSpec(name, () -> main.run(arguments.clone()), Map.of(), Map.of());
    }

    private static Scenario processes(List<? extends NodeSpec<?, ?>> nodes, ApplicationMain.OfNode main) {
        Scenario scenario = new Scenario(nodes, (definition, node) -> {
            Scenario.<RuntimeException>runAndRethrow(main, node);
            return null;
        });
        scenario.definition.runsMain = true;
        return scenario;
    }

    private static List<NodeSpec<Object, Object>> numbered(int size) {
        return nodes(size, i -> new NodeSpec<>("n" + i));
    }

    /** Runs a main method, and passes on its exceptions as they are. */
    @SuppressWarnings("unchecked")
    private static <E extends Exception> void runAndRethrow(ApplicationMain.OfNode main, int node) throws E {
        try {
            main.run(node);
        } catch (Exception e) {
            throw (E) e;
        }
    }

    private Scenario(List<? extends NodeSpec<?, ?>> nodes, BiFunction<Definition, Integer, Object> application) {
        this(nodes);
        definition.application = node -> application.apply(definition, node);
        definition.limits = Definition.CLUSTER_LIMITS;
        definition.invariants.addAll(ClusterInvariants.oneAtATime());
    }

    /**
     * Describes a stand-in for an external service, see {@link StandIn#client}.
     *
     * @param type the interface through which actors call the service
     * @param factory creates the stand-in, or a mock, for each execution
     */
    public static <T> StandIn<T> standIn(Class<T> type, Supplier<? extends T> factory) {
        return new StandIn<>(type, factory);
    }

    /** Adds simulated services that the nodes call, such as an {@code HttpService} or an {@code H2Database}. */
    public Scenario uses(Service<?>... services) {
        definition.services.addAll(List.of(services));
        return this;
    }

    /**
     * Runs Akka's own transport, Artery, on the simulated TCP. It is slower than Heddle's transport, and its traces do
     * not show messages. Use it to confirm a find.
     */
    public Scenario realRemoting() {
        definition.realRemoting = true;
        return this;
    }

    /**
     * Lets clients send commands to a node. Each command is made by one of these functions, with equal chance.
     *
     * @param messages each returns a message: a string, an enum constant, a record, a case class, or another object
     *     whose fields make up its value
     */
    @SafeVarargs
    public final Scenario clientsSend(NodeSpec<?, ?> node, Function<Draws, Object>... messages) {
        return clientsSend(List.of(node), messages);
    }

    /** Lets clients send commands to any node. */
    @SafeVarargs
    public final Scenario clientsSend(Function<Draws, Object>... messages) {
        return clientsSend(List.copyOf(definition.nodes.values()), messages);
    }

    /** Lets clients send commands to the actor with a path, such as {@code /user/shop}, in any process. */
    @SafeVarargs
    public final Scenario clientsSend(String path, Function<Draws, Object>... messages) {
        return clientsSend(actorsAt(path), messages);
    }

    private List<? extends NodeSpec<?, ?>> actorsAt(String path) {
        return definition.nodes.values().stream().map(node -> node.child(path)).toList();
    }

    /** Lets clients send commands to any of these nodes. */
    @SafeVarargs
    public final Scenario clientsSend(List<? extends NodeSpec<?, ?>> to, Function<Draws, Object>... messages) {
        for (Function<Draws, Object> message : messages) {
            definition.commands.add(definition.nodes(), to, (rng, client) -> message.apply(rng));
        }
        return this;
    }

    /**
     * Lets clients send commands that contain a reply address, as messages to typed actors do:
     * {@code (rng, client) -> new Buy(rng.between(1, 3), client.typedRef())}.
     */
    @SafeVarargs
    public final Scenario clientsAsk(NodeSpec<?, ?> node, BiFunction<Draws, Client, Object>... messages) {
        return clientsAsk(List.of(node), messages);
    }

    /** Lets clients send commands with a reply address to any node. */
    @SafeVarargs
    public final Scenario clientsAsk(BiFunction<Draws, Client, Object>... messages) {
        return clientsAsk(List.copyOf(definition.nodes.values()), messages);
    }

    /** Lets clients send commands with a reply address to the actor with a path in any process. */
    @SafeVarargs
    public final Scenario clientsAsk(String path, BiFunction<Draws, Client, Object>... messages) {
        return clientsAsk(actorsAt(path), messages);
    }

    /** Lets clients send commands with a reply address to any of these nodes. */
    @SafeVarargs
    public final Scenario clientsAsk(List<? extends NodeSpec<?, ?>> to, BiFunction<Draws, Client, Object>... messages) {
        for (BiFunction<Draws, Client, Object> message : messages) {
            definition.commands.add(definition.nodes(), to, message);
        }
        return this;
    }

    /** Sets commands with a custom text format, instead of {@code clientsSend}. */
    public Scenario commands(Commands value) {
        definition.commands.own(value);
        return this;
    }

    /** Sets the number of clients; 2 by default. */
    public Scenario clients(int value) {
        if (value < 1) {
            throw new IllegalArgumentException("clients must be positive, was " + value);
        }
        definition.clients = value;
        return this;
    }

    /** Sets the maximum number of commands in an execution; drawn for each execution by default. */
    public Scenario maxCommands(int value) {
        if (value < 0) {
            throw new IllegalArgumentException("maxCommands must not be negative, was " + value);
        }
        definition.maxCommands = value;
        return this;
    }

    /**
     * Holds back commands and faults until a condition is true for the first time, such as the election of a leader.
     * The limits of an execution count from that moment. An execution ends if the condition is still false after ten
     * minutes of virtual time. The conditions of several calls must hold at the same time.
     */
    public Scenario readyWhen(Predicate<States> condition) {
        Objects.requireNonNull(condition, "readyWhen");
        definition.ready = definition.ready == null ? condition : definition.ready.and(condition);
        return this;
    }

    /**
     * Sets the virtual time of an execution, from the moment at which the system is ready until the fair end. By
     * default, a cluster runs for 90 seconds, and any other scenario for 500 deliveries. Needs simulated time.
     */
    public Scenario runsFor(Duration time) {
        if (time.compareTo(Duration.ofMillis(1)) < 0 || time.compareTo(Duration.ofDays(365)) > 0) {
            throw new IllegalArgumentException("runsFor must lie between 1 ms and 365 days, was " + time);
        }
        definition.limits = Limits.ofTime(time);
        return this;
    }

    /**
     * Adds faults that the system must tolerate; there are none by default.
     *
     * @param kinds names that {@code heddle list} shows, such as {@code crash}, {@code partition} or {@code drop}
     */
    public Scenario tolerates(String... kinds) {
        return tolerates(Faults.named(List.of(kinds)));
    }

    /** Adds faults that the system must tolerate; there are none by default. */
    public Scenario tolerates(Set<FaultKind> kinds) {
        definition.tolerates = Faults.with(definition.tolerates, kinds.toArray(FaultKind[]::new));
        return this;
    }

    /**
     * Lets messages take any time and timers fire at any time, for a protocol that must be right even then. By default,
     * messages take the latencies of a network and timers fire when they are due.
     */
    public Scenario asynchronous() {
        definition.timing = Timing.ASYNCHRONOUS;
        return this;
    }

    /**
     * Sets the weight of a kind of event, relative to a delivery. {@code heddle list} shows the kinds. By default, each
     * execution draws its own weights.
     */
    public Scenario weight(String kind, double value) {
        definition.weights.put(kind, value);
        return this;
    }

    /** Sets how far a node's clocks may be ahead or behind; half a second by default. */
    public Scenario maxClockSkew(Duration value) {
        definition.maxClockSkew = Objects.requireNonNull(value, "maxClockSkew");
        return this;
    }

    /**
     * Sets the function that lists the variants of a message for the fault {@code corrupt}. It must return the same
     * order in every run. By default, they are copies of a record, see {@link Corruptions#ofRecord}.
     */
    public Scenario corruptions(Function<Object, List<Object>> value) {
        definition.corruptions = Objects.requireNonNull(value, "corruptions");
        return this;
    }

    /**
     * Sets the virtual time that the system needs to recover once faults have stopped. One execution in ten then has a
     * fair end of this length: no fault happens, and everything is delivered in order. Invariants like {@code
     * no-progress} are checked there. The fair end is longer if a property has a later deadline.
     */
    public Scenario settles(Duration within) {
        Definition.checkFairEnd("settles", within);
        definition.settles = within;
        return this;
    }

    /**
     * Sets the time to recover, and the share of executions that have a fair end (above 0, at most 1). Properties with
     * a deadline are checked only in these executions.
     */
    public Scenario settles(Duration within, double share) {
        definition.settleShare = share;
        return settles(within);
    }

    /** Adds settings of Akka in HOCON. They override {@code application.conf} and the settings of earlier calls. */
    public Scenario config(String hocon) {
        definition.configs.add(Objects.requireNonNull(hocon, "hocon"));
        return this;
    }

    /**
     * Sets the function that renders messages in schedules. It must return the same text in every run, and one line
     * for each distinguishable message.
     */
    public Scenario messageText(Function<Object, String> value) {
        definition.messageText = value;
        return this;
    }
}
