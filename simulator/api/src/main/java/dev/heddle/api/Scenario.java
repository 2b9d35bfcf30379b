package dev.heddle.api;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A system to test: its nodes, its client commands, and the properties that must hold.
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
 * <p>Nodes are either {@linkplain ProcessScenario processes} or, as here, {@linkplain ActorScenario actors}. This
 * interface declares the methods that both kinds share. All times are in simulated time.
 *
 * <p>As in every builder in this API, each method changes this object and returns it. An invalid value aborts the
 * search and is named in the error message. Node names and property ids must be unique.
 */
public sealed interface Scenario permits ScenarioBuilder {
    /**
     * Describes several nodes of the same kind: {@code nodes(3, i -> node("n" + i, n -> new Worker()))}.
     *
     * @param node describes the node with the given 1-based number
     */
    static <N extends NodeSpec<?>> List<N> nodes(int count, IntFunction<N> node) {
        return IntStream.rangeClosed(1, count).mapToObj(node).toList();
    }

    /** Creates a scenario from these actors, which start in the given order. */
    static ActorScenario of(NodeSpec.Actor<?>... nodes) {
        return new ActorScenario(Arrays.asList(nodes));
    }

    /** Creates a scenario from the actors in these lists, which start in this order. */
    @SafeVarargs
    @SuppressWarnings("varargs")
    static ActorScenario of(List<? extends NodeSpec.Actor<?>> nodes, List<? extends NodeSpec.Actor<?>>... more) {
        return new ActorScenario(ScenarioSpec.concat(nodes, more));
    }

    /**
     * Creates a scenario whose nodes {@code n1}, {@code n2} and so on are processes that run the application's own
     * {@code main} method. Client commands go to its HTTP server, or to the guardian of its actor system.
     */
    static ProcessScenario processes(int size, ApplicationMain main) {
        ProcessScenario scenario = processes(size, node -> main.run());
        scenario.spec.identicalNodes = true;
        return scenario;
    }

    /** Creates a scenario whose processes start differently, for example with different roles. */
    static ProcessScenario processes(int size, ApplicationMain.OfNode main) {
        return processes(nodes(size, i -> process("n" + i, arguments -> main.run(i))));
    }

    /** Creates a scenario whose processes each have their own name, main method and settings. */
    static ProcessScenario processes(ProcessSpec... processes) {
        return new ProcessScenario(Arrays.asList(processes));
    }

    /** Creates a scenario from the processes in these lists, which start in this order. */
    @SafeVarargs
    @SuppressWarnings("varargs")
    static ProcessScenario processes(List<ProcessSpec> processes, List<ProcessSpec>... more) {
        return new ProcessScenario(ScenarioSpec.concat(processes, more));
    }

    /** Describes a process: {@code process("worker", Worker::main, "--port", "7002").env("ROLE", "backend")}. */
    static ProcessSpec process(String name, ApplicationMain.WithArguments main, String... arguments) {
        return new ProcessSpec(name, arguments).with(settings -> settings.main = Objects.requireNonNull(main, "main"));
    }

    /**
     * Describes a process that starts a class of the scenario's classpath, as the {@code java} command does. The main
     * method may be an instance method, have no parameters, or be in a compact source file.
     */
    static ProcessSpec process(String name, String mainClass, String... arguments) {
        return new ProcessSpec(name, arguments)
                .with(settings -> settings.mainClass = Objects.requireNonNull(mainClass, "mainClass"));
    }

    /** Describes an application process with its own classpath. */
    @Experimental
    static ProcessSpec process(String name, Program program, String... arguments) {
        return new ProcessSpec(name, arguments)
                .with(settings -> settings.program = Objects.requireNonNull(program, "program"));
    }

    /**
     * Describes an infrastructure process, such as ZooKeeper. It gets few faults and no preemptions, and
     * explanations omit its internal steps. The application starts once every server is listening on a port.
     */
    @Experimental
    static ProcessSpec server(String name, Program program, String... arguments) {
        return process(name, program, arguments).with(settings -> settings.server = true);
    }

    /**
     * Describes a fake for an external service; see {@link Fake#client}.
     *
     * @param type the interface through which actors call the service
     * @param factory creates the fake, or a mock, for each execution
     * @throws IllegalArgumentException if the type is not an interface
     */
    static <T> Fake<T> fake(Class<T> type, Supplier<? extends T> factory) {
        return new Fake<>(type, factory);
    }

    /** Adds services that the nodes call through Java methods, such as an {@code H2Database}. */
    Scenario uses(Service.Embedded<?>... services);

    /**
     * Lets clients send commands to a node. Each command is created by one of these functions, chosen with equal
     * probability.
     *
     * @param messages each returns a message: a string, an enum constant, a record, a case class, or another value
     *     object
     */
    Scenario clientsSend(NodeSpec<?> node, Commands.Generator... messages);

    /** Lets clients send commands to any node. */
    Scenario clientsSend(Commands.Generator... messages);

    /** Lets clients send commands to any of these nodes. */
    Scenario clientsSend(List<? extends NodeSpec<?>> to, Commands.Generator... messages);

    /**
     * Lets clients send commands that contain a reply address, as messages to typed actors do:
     * {@code (rng, client) -> new Buy(rng.between(1, 3), typedRef(client))}.
     */
    Scenario clientsAsk(NodeSpec<?> node, Commands.AskGenerator... messages);

    /** Lets clients send commands with a reply address to any node. */
    Scenario clientsAsk(Commands.AskGenerator... messages);

    /** Lets clients send commands with a reply address to any of these nodes. */
    Scenario clientsAsk(List<? extends NodeSpec<?>> to, Commands.AskGenerator... messages);

    /**
     * Adds commands that succeed in this order: {@code commandsInOrder(bank, client -> new Deposit(5), client -> new
     * GetBalance(typedRef(client)))}. Each call appends to one list. Heddle overlaps these commands and restarts the
     * nodes. It reports any outcome that cannot result from running them one at a time, as for a
     * {@linkplain ProcessScenario#requests request file}. The outcome consists of the replies, the stored data, and
     * the state that the scenario selects for a node. A difference in other fields of an actor only gets a warning.
     * Needs simulated time.
     */
    Scenario commandsInOrder(NodeSpec<?> node, Commands.Listed... commands);

    /**
     * Lets clients perform a ready-made workload, and adds its checks. The clients send all the time, and by default an
     * execution lasts 90 simulated seconds. The search aborts if the scenario also defines other commands.
     *
     * @throws IllegalArgumentException if the scenario has a workload already
     */
    Scenario workload(ClientWorkload workload);

    /**
     * Leaves fields out when outcomes are compared with serial runs, such as a count of views that may be inexact.
     *
     * @param names each is the name of a column, a member, a list or a table, such as {@code views}, or a path as a
     *     finding shows it, such as {@code articles.views}. A pass lists the fields that they have matched.
     */
    Scenario ignoresFields(String... names);

    /**
     * Allows additional classes in commands, with their permitted subclasses. A schedule may only name the classes that
     * occur in samples of the scenario's commands, so a very rare command or a handwritten one may need this.
     */
    Scenario commandClasses(Class<?>... classes);

    /** Defines commands with a custom text format. The search aborts if the scenario also defines other commands. */
    Scenario commands(Commands value);

    /**
     * Sets the number of clients; 2 by default.
     *
     * @throws IllegalArgumentException if it is not positive
     */
    Scenario clients(int value);

    /**
     * Sets the maximum number of commands in an execution; chosen at random for each execution by default.
     *
     * @throws IllegalArgumentException if it is negative
     */
    Scenario maxCommands(int value);

    /**
     * Also tests the system under a load of this many requests per second, drawn from the scenario's commands, clients
     * or request file. They arrive whether or not earlier ones were answered, and go on while faults hit and while the
     * system recovers; see {@link Property#recoversUnderLoad}. The load rises to its rate within 20 seconds. Needs
     * simulated time.
     *
     * <p>Computation takes no simulated time. This finds overload that comes from waiting, and is no benchmark.
     *
     * @throws IllegalArgumentException unless the rate is between 1 and 100,000
     */
    Scenario load(int requestsPerSecond);

    /**
     * Like {@link #load(int)}, with the time in which the load rises to its rate, so that caches can warm up.
     *
     * @throws IllegalArgumentException if the time is negative or exceeds an hour
     */
    Scenario load(int requestsPerSecond, Duration rampUp);

    /**
     * Holds back commands and faults until a condition first becomes true, such as the election of a leader.
     * Execution limits are measured from that moment. An execution ends if the condition is still false after ten
     * minutes of simulated time. If this method is called more than once, all conditions must hold at the same time.
     */
    Scenario readyWhen(Predicate<States> condition);

    /**
     * Sets the simulated duration of an execution, from the moment the system is ready until the recovery phase.
     * By default, actors run for 500 deliveries, and processes for 90 seconds, or now and then until their slow timers
     * have fired. Needs simulated time.
     *
     * @throws IllegalArgumentException unless the time is between 1 ms and 365 days
     */
    Scenario runsFor(Duration time);

    /**
     * Sets the number of rounds in an execution, for a system that is expensive to start. Each round has new commands
     * and faults, limited by {@link #runsFor} and {@link #maxCommands}. Then faults stop, the system recovers, and the
     * properties with a deadline are checked. The next round continues with the same nodes and data, and properties
     * keep their monitor states. The default is 3 with a {@link #server} such as Kafka, and otherwise 1. Needs
     * simulated time. The fault sweep uses as many rounds as it needs, unless you set this to 1.
     *
     * @throws IllegalArgumentException if the number is not positive
     */
    Scenario rounds(int count);

    /**
     * Sets the time that the wall clocks show when an execution starts; 2026-01-01T00:00:00Z by default. The {@code
     * --begins-at} option overrides it. The time must lie between the years 1970 and 2200.
     */
    Scenario beginsAt(Instant date);

    /** Adds faults that the system must tolerate; there are none by default. */
    Scenario tolerates(Fault... faults);

    /** Adds faults that the system must tolerate, such as {@link Fault#REPLICATED}. */
    Scenario tolerates(Collection<Fault> faults);

    /**
     * States how many nodes may suffer a loss at a time, if the system loses data beyond that by design. No search,
     * minimization or replay exceeds the limit. By default, only disks have one: one node in an execution.
     *
     * @param recovery the time for which all nodes must run and reach each other before earlier losses no longer count
     * @throws IllegalArgumentException if the number or the time is not positive, or the time exceeds 24 days
     */
    Scenario atMost(int nodes, Loss loss, Duration recovery);

    /**
     * Sets how often the search chooses a kind of event, relative to the delivery of a message: 0 (never) or more.
     * By default, each execution picks its own random weights.
     */
    Scenario weight(EventKind kind, double value);

    /** Sets how far a node's wall clock may be ahead or behind, up to a day; half a second by default. */
    Scenario maxClockSkew(Duration value);

    /**
     * Sets the function that lists the variants of a message for the {@code corrupt} fault. It must return them in the
     * same order in every run. By default, the variants are modified copies of a record; see {@link
     * Corruptions#ofRecord}.
     */
    Scenario corruptions(Function<Object, List<Object>> value);

    /**
     * Sets the simulated time that the system needs to recover once faults have stopped. By default, one execution in
     * ten then has a recovery phase of this length; all do if a property has a deadline, as {@link #eventually} does.
     * During a recovery phase, no faults occur, and everything is delivered in order. Properties like {@code
     * no-progress} are checked in this phase. The recovery phase is longer if a property has a later deadline.
     *
     * @throws IllegalArgumentException if the time is negative or exceeds 24 days
     */
    Scenario recoversWithin(Duration within);

    /**
     * Sets the recovery time and the fraction of executions that have a recovery phase (above 0, at most 1). Properties
     * with a deadline are checked only in these executions.
     */
    Scenario recoversWithin(Duration within, double share);

    /**
     * Adds actor system settings in HOCON. They override {@code application.conf} and earlier calls. A process
     * without an actor library does not see them; use {@link ProcessSpec#property} instead.
     */
    Scenario config(String hocon);

    /**
     * Sets the function that renders messages in schedules. It must return the same single-line string in every run,
     * and different strings for different messages.
     */
    Scenario messageText(Function<Object, String> value);

    /**
     * Adds a property that must hold after every step. It is not checked while code is preempted, or while a node that
     * it reads is down or blocked in the middle of a handler.
     */
    Scenario always(String id, Predicate<States> property);

    /** Like {@link #always(String, Predicate)}, with a mutable monitor state that is created for each execution. */
    <M> Scenario always(String id, Supplier<M> monitor, BiPredicate<M, States> property);

    /** Adds a property that must not hold after any step; see {@link #always(String, Predicate)}. */
    Scenario never(String id, Predicate<States> property);

    /**
     * Adds a situation that must occur in some execution, such as a retry or a hand-over. It is never violated, but
     * Heddle reports it if it never occurs, because the properties then went untested in that situation.
     */
    Scenario sometimes(String id, Predicate<States> situation);

    /**
     * Adds a property that must hold after faults stop, and may be false until then. Before Heddle judges it, the
     * application's timers that are due by the deadline run, and their work settles. Every execution then has a
     * {@linkplain #recoversWithin recovery phase}.
     *
     * @param within the time allowed for this property, even if other properties have later deadlines
     * @throws IllegalArgumentException if the time is negative or exceeds 24 days
     */
    Scenario eventually(String id, Duration within, Predicate<States> property);

    /**
     * Adds a property that must eventually hold and depends on earlier steps.
     *
     * @param monitor creates the monitor state of an execution, such as {@code HashSet<String>::new}
     * @param property may read and change that state. It is also evaluated after each step to update the state, but
     *     need not hold then.
     */
    <M> Scenario eventually(String id, Duration within, Supplier<M> monitor, BiPredicate<M, States> property);

    /** Adds ready-made properties: {@code check(noDeadLetters(), staysAvailable(ofSeconds(30)))}. */
    Scenario check(Property... properties);

    /**
     * Adds properties that are checked only if the user selects them. They do not lengthen the recovery phase, so one
     * with a deadline needs {@link #recoversWithin}.
     */
    Scenario checkOnRequest(Property... properties);

    /** Disables properties by id, as shown in their violations. An unknown id aborts the search. */
    Scenario skipProperties(String... ids);

    /** Disables built-in properties. */
    Scenario skipProperties(Property.BuiltIn... properties);

    /**
     * Lets a search pass without evidence for some of its obligations. An inconclusive result shows their names.
     *
     * @param obligations each names a type, such as {@code swept}, or one obligation, such as
     *     {@code served:GET /admin}. An unknown type aborts the search.
     */
    Scenario waives(String... obligations);

    /**
     * Declares the replies by which a follower or a standby leaves a command to another node. For
     * {@link Property#staysAvailable}, such a reply is enough if another node serves the command.
     *
     * @param refusal takes any reply, such as an {@link HttpReply}, a message, or the exception that ended a session
     */
    Scenario followersRefuseWith(Predicate<Object> refusal);

    /**
     * Accepts one finding, which is then only counted: a question, a known defect of Akka, or a failure. Copy the call
     * from Heddle's output.
     */
    Scenario accepts(String signature);
}
