package dev.heddle.api;

import dev.heddle.api.internal.DefinedProperty;
import dev.heddle.api.internal.Definition;
import dev.heddle.api.internal.FinalStateMonitor;
import dev.heddle.api.internal.ReadStates;
import dev.heddle.api.internal.Situation;
import dev.heddle.api.internal.StateProperty;
import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.schedule.StartDate;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.strategy.Limits;
import dev.heddle.harness.world.ServerFaults;
import dev.heddle.invariants.FairEndMonitor;
import dev.heddle.invariants.GeneralInvariants;
import dev.heddle.jvm.service.ServiceProcess;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A system to test: its nodes, the commands of its clients, and the properties that must hold.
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
 * <p>Nodes are either processes or, as here, actors from {@code Actors.node}. All times are virtual. The methods that
 * add something return this scenario. They throw an {@link IllegalArgumentException} for a scenario without nodes, for
 * two nodes or properties of the same name, and for the invalid values that each method describes. The search then ends
 * with the exception's message.
 */
public final class Scenario {

    private final Definition definition;

    private Scenario(List<? extends NodeSpec<?>> nodes) {
        definition = new Definition(nodes);
    }

    /**
     * Describes several nodes of a kind: {@code nodes(3, i -> node("n" + i, n -> new Worker()))}.
     *
     * @param node describes the node with this number, which counts from 1
     */
    public static <N extends NodeSpec<?>> List<N> nodes(int count, IntFunction<N> node) {
        return IntStream.rangeClosed(1, count).mapToObj(node).toList();
    }

    /**
     * Creates a scenario with these nodes, which start in this order.
     *
     * @throws IllegalArgumentException if there are none, if two have the same name, or if actors and processes are
     *     mixed
     */
    public static Scenario of(NodeSpec<?>... nodes) {
        return new Scenario(Arrays.asList(nodes));
    }

    /** Creates a scenario with the nodes of these lists, which start in this order. */
    @SafeVarargs
    public static Scenario of(List<? extends NodeSpec<?>> nodes, List<? extends NodeSpec<?>>... more) {
        List<NodeSpec<?>> all = new ArrayList<>(nodes);
        for (List<? extends NodeSpec<?>> others : more) {
            all.addAll(others);
        }
        return new Scenario(all);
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
        return of(nodes(size, i -> process("n" + i, arguments -> main.run(i))));
    }

    /** Creates a scenario of processes that each have their own name, main method and settings. */
    public static Scenario processes(ProcessSpec... processes) {
        return of(processes);
    }

    /** Describes a process: {@code process("worker", Worker::main, "--port", "7002").env("ROLE", "backend")}. */
    public static ProcessSpec process(String name, ApplicationMain.WithArguments main, String... arguments) {
        return new ProcessSpec(name, arguments).with(settings -> settings.main = Objects.requireNonNull(main, "main"));
    }

    /** Describes a process of the application that has a class path of its own. */
    @Experimental
    public static ProcessSpec process(String name, Program program, String... arguments) {
        return new ProcessSpec(name, arguments)
                .with(settings -> settings.program = Objects.requireNonNull(program, "program"));
    }

    /**
     * Describes a process that is infrastructure, such as ZooKeeper. It gets few faults and no preemptions, and stories
     * leave out its inner work. The application starts once each server listens on a port.
     */
    @Experimental
    public static ProcessSpec server(String name, Program program, String... arguments) {
        return process(name, program, arguments).with(settings -> settings.server = true);
    }

    /**
     * Describes a stand-in for an external service, see {@link StandIn#client}.
     *
     * @param type the interface through which actors call the service
     * @param factory creates the stand-in, or a mock, for each execution
     * @throws IllegalArgumentException if the type is not an interface
     */
    public static <T> StandIn<T> standIn(Class<T> type, Supplier<? extends T> factory) {
        return new StandIn<>(type, factory);
    }

    /** Adds services that the nodes call, such as an {@code HttpService}, {@code Postgres} or {@code Kafka}. */
    public Scenario uses(Service<?>... services) {
        definition.services().addAll(List.of(services));
        Stream.of(services).forEach(service -> uses(service.servers().toArray(ProcessSpec[]::new)));
        return this;
    }

    /** Adds {@linkplain #server servers} to a scenario of processes. */
    @Experimental
    public Scenario uses(ProcessSpec... servers) {
        Stream.of(servers).forEach(server -> definition.addServer(server.distinctFrom(definition.nodes())));
        return this;
    }

    /**
     * Tests a rolling upgrade. All processes but the servers begin with an old version, and restart one after another
     * with their own main method, which is the new version. Files and journals stay. Some executions roll back, unless
     * {@code weight("roll-back", 0)} is set. {@link ProcessSpec#upgradedFrom} overrides this for one process.
     *
     * @throws IllegalArgumentException if the nodes are not processes
     */
    @Experimental
    public Scenario upgradesFrom(Program old) {
        if (!definition.hasProcesses()) {
            throw new IllegalArgumentException(
                    "upgradesFrom needs nodes that are processes; create the scenario with Scenario.processes(…)");
        }
        definition.old = Objects.requireNonNull(old, "old");
        return this;
    }

    /**
     * Runs Akka's own transport, Artery, on the simulated TCP. It is slower than Heddle's transport, and its traces do
     * not show messages. Use it to confirm a find. Needs processes.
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
     * @throws IllegalArgumentException if the node is not one of this scenario
     */
    @SafeVarargs
    public final Scenario clientsSend(NodeSpec<?> node, Function<Draws, Object>... messages) {
        return clientsSend(List.of(node), messages);
    }

    /** Lets clients send commands to any node. */
    @SafeVarargs
    public final Scenario clientsSend(Function<Draws, Object>... messages) {
        return clientsSend(definition.application(), messages);
    }

    /** Lets clients send commands to the actor at a path, such as {@code /user/shop}. Needs processes. */
    @SafeVarargs
    public final Scenario clientsSend(String path, Function<Draws, Object>... messages) {
        return clientsSend(actorsAt(path), messages);
    }

    private List<? extends NodeSpec<?>> actorsAt(String path) {
        return definition.application().stream().map(node -> node.child(path)).toList();
    }

    /** Lets clients send commands to any of these nodes. */
    @SafeVarargs
    public final Scenario clientsSend(List<? extends NodeSpec<?>> to, Function<Draws, Object>... messages) {
        for (Function<Draws, Object> message : messages) {
            definition.clientCommands().add(definition.nodes(), to, (rng, client) -> message.apply(rng));
        }
        return this;
    }

    /**
     * Adds a client that is code, on a machine of its own. The search starts it at random times, and several of its
     * {@linkplain Session sessions} may overlap. Needs processes.
     *
     * <p>An {@link AssertionError} violates {@code client-assertions}. So does an exception before the first fault;
     * after a fault, an exception only ends the session.
     *
     * @param name the name of the machine
     */
    public Scenario client(String name, Session.Code code) {
        definition.addClient(process(name, arguments -> ServiceProcess.serveForever()).with(settings -> {
            settings.server = true;
            settings.client = Objects.requireNonNull(code, "code");
        }));
        return this;
    }

    /**
     * Allows further classes in commands, with their permitted subclasses. A schedule may only name the classes that
     * occur in samples of the scenario's commands, so a very rare command or a handwritten one may need this.
     */
    public Scenario commandClasses(Class<?>... classes) {
        definition.clientCommands().allow(List.of(classes));
        return this;
    }

    /**
     * Lets clients send commands that contain a reply address, as messages to typed actors do:
     * {@code (rng, client) -> new Buy(rng.between(1, 3), typedRef(client))}.
     */
    @SafeVarargs
    public final Scenario clientsAsk(NodeSpec<?> node, BiFunction<Draws, Client, Object>... messages) {
        return clientsAsk(List.of(node), messages);
    }

    /** Lets clients send commands with a reply address to any node. */
    @SafeVarargs
    public final Scenario clientsAsk(BiFunction<Draws, Client, Object>... messages) {
        return clientsAsk(definition.application(), messages);
    }

    /** Lets clients send commands with a reply address to the actor with a path in any process. Needs processes. */
    @SafeVarargs
    public final Scenario clientsAsk(String path, BiFunction<Draws, Client, Object>... messages) {
        return clientsAsk(actorsAt(path), messages);
    }

    /** Lets clients send commands with a reply address to any of these nodes. */
    @SafeVarargs
    public final Scenario clientsAsk(List<? extends NodeSpec<?>> to, BiFunction<Draws, Client, Object>... messages) {
        for (BiFunction<Draws, Client, Object> message : messages) {
            definition.clientCommands().add(definition.nodes(), to, message);
        }
        return this;
    }

    /**
     * Sets commands with a custom text format.
     *
     * @throws IllegalArgumentException if the scenario has other commands
     */
    public Scenario commands(Commands value) {
        definition.clientCommands().own(value);
        return this;
    }

    /**
     * Sets the number of clients; 2 by default.
     *
     * @throws IllegalArgumentException if it is not positive
     */
    public Scenario clients(int value) {
        if (value < 1) {
            throw new IllegalArgumentException("clients must be positive, was " + value);
        }
        definition.clients = value;
        return this;
    }

    /**
     * Sets the maximum number of commands in an execution; drawn for each execution by default.
     *
     * @throws IllegalArgumentException if it is negative
     */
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
     * default, processes run for 90 seconds, and actors for 500 deliveries. Needs simulated time.
     *
     * @throws IllegalArgumentException unless the time lies between 1 ms and 365 days
     */
    public Scenario runsFor(Duration time) {
        if (time.compareTo(Duration.ofMillis(1)) < 0 || time.compareTo(Duration.ofDays(365)) > 0) {
            throw new IllegalArgumentException("runsFor must lie between 1 ms and 365 days, was " + time);
        }
        definition.limits = Limits.ofTime(time);
        return this;
    }

    /**
     * Sets the number of rounds in an execution, for a system whose start is costly. Each round has new commands and
     * faults, within {@link #runsFor} and {@link #maxCommands}. Then faults stop, the system recovers, and the
     * properties with a deadline are checked. The next round continues with the same nodes and data, and properties
     * keep their memories. The default is 3 with a {@link #server} such as Kafka, and otherwise 1.
     * Needs simulated time.
     *
     * @throws IllegalArgumentException if the number is not positive
     */
    public Scenario rounds(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("rounds must be positive, was " + count);
        }
        definition.rounds = count;
        return this;
    }

    /**
     * Sets the time that the wall clocks show when an execution begins; 2026-01-01T00:00:00Z by default. The option
     * {@code --begins-at} replaces it.
     *
     * @throws IllegalArgumentException unless the time lies between the years 1970 and 2200
     */
    public Scenario beginsAt(Instant date) {
        definition.date = new StartDate(date);
        return this;
    }

    /** Adds faults that the system must tolerate; there are none by default. */
    public Scenario tolerates(Fault... faults) {
        Stream.of(faults).forEach(fault -> definition.tolerates.add(Faults.named(fault.toString())));
        return this;
    }

    /**
     * Sets the share of the faults that all servers get together; 0.1 by default. A fault of a link between the
     * application and a server counts as the application's. Servers get no injected exceptions and no disk errors.
     *
     * @throws IllegalArgumentException unless the share lies between 0 (never) and 1
     */
    @Experimental
    public Scenario serverFaults(double share) {
        definition.serverFaults = new ServerFaults(share, definition.serverFaults.losePower());
        return this;
    }

    /**
     * Lets servers lose power. By default they are only killed, because many acknowledge data that they have not forced
     * to disk.
     */
    @Experimental
    public Scenario serversLosePower() {
        definition.serverFaults = new ServerFaults(definition.serverFaults.share(), true);
        return this;
    }

    /**
     * Lets messages take any time and timers fire at any time, for a protocol that must be right even then. By default,
     * messages take the latencies of a network and timers fire when they are due. Needs nodes that are
     * actors.
     */
    public Scenario asynchronous() {
        definition.timing = Timing.ASYNCHRONOUS;
        return this;
    }

    /**
     * Sets how often the search chooses a kind of event, relative to the delivery of a message: 0 (never) or more.
     * {@code heddle list} shows the kinds. By default, each execution draws its own weights.
     */
    public Scenario weight(String kind, double value) {
        definition.weights.put(kind, value);
        return this;
    }

    /** Sets how far a node's clocks may be ahead or behind, up to a day; half a second by default. */
    public Scenario maxClockSkew(Duration value) {
        definition.maxClockSkew = Objects.requireNonNull(value, "maxClockSkew");
        return this;
    }

    /**
     * Sets the function that lists the variants of a message for the fault {@code corrupt}. It must return the same
     * order in every run. By default, the variants are changed copies of a record; see {@link Corruptions#ofRecord}.
     */
    public Scenario corruptions(Function<Object, List<Object>> value) {
        definition.corruptions = Objects.requireNonNull(value, "corruptions");
        return this;
    }

    /**
     * Sets the virtual time that the system needs to recover once faults have stopped. One execution in ten then has a
     * fair end of this length: no fault happens, and everything is delivered in order. Invariants like {@code
     * no-progress} are checked there. The fair end is longer if a property has a later deadline.
     *
     * @throws IllegalArgumentException if the time is negative or exceeds 24 days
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

    /**
     * Adds settings of the actor systems in HOCON. They override {@code application.conf} and earlier calls. A process
     * without an actor library does not see them; use {@link ProcessSpec#property} for it.
     */
    public Scenario config(String hocon) {
        definition.configs.add(Objects.requireNonNull(hocon, "hocon"));
        return this;
    }

    /**
     * Sets the function that renders messages in schedules. It must return the same text in every run, in one line, and
     * different texts for different messages.
     */
    public Scenario messageText(Function<Object, String> value) {
        definition.messageText = value;
        return this;
    }

    // ---- properties: each needs an id of its own, or an IllegalArgumentException is thrown ----

    /**
     * Adds a property that must hold after every step. It is not checked while code is preempted, or while a node that
     * it reads is down or waits in the middle of a handler.
     */
    public Scenario always(String id, Predicate<States> property) {
        return add(new StateProperty(id, definition, () -> property));
    }

    /** Like {@link #always(String, Predicate)}, with a mutable memory that is created for each execution. */
    public <M> Scenario always(String id, Supplier<M> memory, BiPredicate<M, States> property) {
        return add(new StateProperty(id, definition, () -> ReadStates.remembering(memory, property)));
    }

    /** Adds a property that must not hold after any step; see {@link #always(String, Predicate)}. */
    public Scenario never(String id, Predicate<States> property) {
        return always(id, property.negate());
    }

    /**
     * Adds a situation that must occur in some execution, such as a retry or a hand-over. It is never violated, but
     * Heddle reports if it occurred in no execution, because the properties were then not tested in that situation.
     */
    public Scenario sometimes(String id, Predicate<States> situation) {
        return add(new Situation(id, definition, situation));
    }

    /**
     * Adds a property that must become true after faults stop. Every execution then has a {@linkplain #settles fair
     * end}.
     *
     * @param within the time that this may take, even if other properties have more time
     * @throws IllegalArgumentException if the time is negative or exceeds 24 days
     */
    public Scenario eventually(String id, Duration within, Predicate<States> property) {
        return eventually(id, within, () -> new FinalStateMonitor(id, definition, () -> property, false));
    }

    /**
     * Adds a property that must hold in the end and depends on earlier steps.
     *
     * @param memory creates the memory of an execution, such as {@code HashSet<String>::new}
     * @param property may read and change the memory. It is also evaluated after each step to update the memory, but
     *     need not hold then.
     */
    public <M> Scenario eventually(String id, Duration within, Supplier<M> memory, BiPredicate<M, States> property) {
        return eventually(id, within,
                () -> new FinalStateMonitor(id, definition, () -> ReadStates.remembering(memory, property), true));
    }

    private Scenario eventually(String id, Duration within, Supplier<FairEndMonitor> monitor) {
        Definition.checkFairEnd("within", within);
        return add(GeneralInvariants.within(within, GeneralInvariants.eventually(id, monitor)));
    }

    private Scenario add(Invariant added) {
        if (added.id() == null) {
            throw new IllegalArgumentException(
                    "a property has no name; the first argument of always, never and eventually must not be null");
        } else if (definition.invariants.stream().anyMatch(other -> added.id().equals(other.id()))) {
            throw new IllegalArgumentException(
                    "two properties are named '" + added.id() + "'; give each its own name");
        }
        definition.invariants.add(added);
        return this;
    }

    /** Adds ready-made properties: {@code check(noDeadLetters(), staysAvailable(ofSeconds(30)))}. */
    public Scenario check(Property... properties) {
        Stream.of(properties).forEach(one -> definition.invariants.add(((DefinedProperty) one).in(definition)));
        return this;
    }

    /**
     * Adds properties that are checked only if the user selects them. They do not lengthen the fair end, so one with a
     * deadline needs {@link #settles}.
     */
    public Scenario checkOnRequest(Property... properties) {
        Stream.of(properties).forEach(one -> definition.optional.add(((DefinedProperty) one).in(definition)));
        return this;
    }

    /**
     * Switches properties off by their ids, such as the built-in {@code no-changed-message}. An unknown id ends the
     * search.
     */
    public Scenario skipInvariants(String... ids) {
        definition.skipped.addAll(List.of(ids));
        return this;
    }
}
