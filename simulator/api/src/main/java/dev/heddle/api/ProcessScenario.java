package dev.heddle.api;

import dev.heddle.api.PropertySpec.Simple;
import dev.heddle.api.ScenarioSpec.CommandSpec;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A scenario whose nodes are processes. Created by {@link Scenario#processes} and {@code Actors.cluster}. */
public final class ProcessScenario extends ScenarioBuilder<ProcessScenario> {
    /** A property for scenarios whose nodes are processes. Every {@link Property} qualifies. */
    public interface ProcessProperty {}

    ProcessScenario(List<? extends NodeSpec<?>> nodes) {
        super(nodes);
    }

    /** Adds services that the nodes call, such as an {@code HttpService}, {@code Postgres} or {@code Kafka}. */
    public ProcessScenario uses(Service<?>... services) {
        return addServices(services);
    }

    /** Adds {@linkplain Scenario#server servers}. */
    @Experimental
    public ProcessScenario uses(ProcessSpec... servers) {
        Stream.of(servers).forEach(spec::addServer);
        return this;
    }

    /**
     * Tests a rolling upgrade. All processes except the servers start on an old version, and restart one after another
     * with their own main method, which is the new version. Files and journals are preserved. Some executions roll
     * back, unless {@code weight(EventKind.ROLL_BACK, 0)} is set. {@link ProcessSpec#upgradesFrom} overrides this for
     * one process.
     */
    @Experimental
    public ProcessScenario upgradesFrom(Program old) {
        spec.old = Objects.requireNonNull(old, "old");
        return this;
    }

    /**
     * Runs Akka's own transport, Artery, over simulated TCP. It is slower than Heddle's transport, and its traces do
     * not show messages. Use it to confirm a failure. The setting {@code real=remoting} does the same.
     */
    public ProcessScenario realRemoting() {
        spec.realRemoting = true;
        return this;
    }

    /**
     * Declares that the deployment has a liveness probe which fails once a process's main method has thrown, or its
     * cluster's actor system has terminated. Such a process is then restarted. By default it lives on, as a real JVM
     * does, for as long as it has an actor system or a non-daemon thread.
     *
     * <p>Declare it only if your probe detects those states. A route that always responds with 200 does not.
     */
    public ProcessScenario livenessProbe() {
        spec.livenessProbe = true;
        return this;
    }

    /**
     * Adds a file of HTTP requests that succeed in their order, in the syntax of IntelliJ and VS Code. Their serial
     * runs are the service's specification, so the scenario needs no property. Heddle overlaps the requests, makes
     * their calls fail, and restarts the service, and reports each outcome that no serial run has as a violation of
     * {@code isolation}, {@code atomicity} or {@code survives-restart}. See docs/reference/requests.md.
     *
     * <p>A line that is invalid or unsupported aborts the search, and the error names it.
     *
     * @param file a resource on the classpath, or else a path
     * @throws IllegalArgumentException if the scenario has such a file already
     */
    public ProcessScenario requests(String file) {
        return requests(new ScenarioSpec.RequestFile(Objects.requireNonNull(file, "file"), null));
    }

    /** Like {@link #requests(String)}, with the variables of one environment in the editors' environment files. */
    public ProcessScenario requests(String file, String environment) {
        return requests(new ScenarioSpec.RequestFile(Objects.requireNonNull(file, "file"), environment));
    }

    private ProcessScenario requests(ScenarioSpec.RequestFile file) {
        if (spec.requestFile != null) {
            throw new IllegalArgumentException("the scenario already has the request file " + spec.requestFile.name()
                    + "; put all requests into one file, or write a scenario for each");
        }
        spec.requestFile = file;
        return this;
    }

    /** Like {@link #commandsInOrder(NodeSpec, Commands.Listed...)}, for the actor at a path in any process. */
    public ProcessScenario commandsInOrder(String path, Commands.Listed... commands) {
        return addListed(actorsAt(path), commands);
    }

    // Scala treats the overloads as ambiguous unless they are declared in the same class.
    @Override
    public ProcessScenario commandsInOrder(NodeSpec<?> node, Commands.Listed... commands) {
        return super.commandsInOrder(node, commands);
    }

    /** Lets clients send commands to the actor at the given path, such as {@code /user/shop}. */
    public ProcessScenario clientsSend(String path, Commands.Generator... messages) {
        return clientsSend(actorsAt(path), messages);
    }

    /** Lets clients send commands with a reply address to the actor at the given path in any process. */
    public ProcessScenario clientsAsk(String path, Commands.AskGenerator... messages) {
        return clientsAsk(actorsAt(path), messages);
    }

    /**
     * Declares the status with which a kind of request succeeds, if that is not 2xx. A search passes only if each kind
     * has succeeded at least once. A session can use {@link HttpReply#expect} instead.
     *
     * @param request the method and the path, such as {@code GET /orders/*}; an asterisk stands for an id
     * @throws IllegalArgumentException unless the status is between 100 and 599
     */
    public ProcessScenario expectsStatus(String request, int status) {
        if (status < 100 || status > 599) {
            throw new IllegalArgumentException("an HTTP status must be between 100 and 599, was " + status);
        }
        spec.statuses.put(request, status);
        return this;
    }

    private List<? extends NodeSpec<?>> actorsAt(String path) {
        return spec.application().stream().map(node -> node.child(path)).toList();
    }

    /**
     * Adds a client written as plain code, which runs on its own machine. The search starts it at random times, and
     * several of its {@linkplain Session sessions} may overlap.
     *
     * <p>An {@link AssertionError} violates {@code client-assertions}. So does any other exception, except for an I/O
     * error, a timeout or an error status that a fault explains, which only ends the session.
     *
     * @param name the name of the machine
     */
    public ProcessScenario client(String name, Session.Code code) {
        if (name.matches("c[0-9]+")) {
            throw new IllegalArgumentException("the name '" + name + "' is reserved; choose another client name");
        } else if (!spec.properties.contains(Simple.CLIENT_ASSERTIONS)) {
            spec.properties.add(Simple.CLIENT_ASSERTIONS);
        }
        ProcessSpec machine = new ProcessSpec(name).with(settings -> {
            settings.server = true;
            settings.client = Objects.requireNonNull(code, "code");
        });
        spec.addServer(machine);
        spec.commands.add(new CommandSpec(List.of(machine), null));
        return this;
    }

    /**
     * Sets the fraction of all faults that target servers; 0.1 by default. A fault on a link between the application
     * and a server counts as an application fault. Exceptions and disk errors are never injected into servers.
     *
     * @param share from 0 (never) to 1
     */
    @Experimental
    public ProcessScenario serverFaults(double share) {
        spec.serverFaults = share;
        return this;
    }

    /**
     * Lets servers lose power. By default they are only killed, because many acknowledge data that they have not forced
     * to disk.
     */
    @Experimental
    public ProcessScenario serversLosePower() {
        spec.serversLosePower = true;
        return this;
    }

    /** Adds ready-made properties, some of which need processes. */
    public ProcessScenario check(ProcessProperty... properties) {
        return check(Arrays.copyOf(properties, properties.length, Property[].class));
    }

    /** Adds properties that are checked only if the user selects them. Some of them need processes. */
    public ProcessScenario checkOnRequest(ProcessProperty... properties) {
        return checkOnRequest(Arrays.copyOf(properties, properties.length, Property[].class));
    }

    // Scala treats the overloads as ambiguous unless they are declared in the same class.

    @Override
    public ProcessScenario check(Property... properties) {
        return super.check(properties);
    }

    @Override
    public ProcessScenario checkOnRequest(Property... properties) {
        return super.checkOnRequest(properties);
    }

    @Override
    public ProcessScenario uses(Service.Embedded<?>... services) {
        return super.uses(services);
    }
}
