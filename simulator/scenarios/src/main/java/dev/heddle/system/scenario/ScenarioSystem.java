package dev.heddle.system.scenario;

import dev.heddle.api.Client;
import dev.heddle.api.Commands;
import dev.heddle.api.LeaderReporter;
import dev.heddle.harness.world.BlockedJob;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.jvm.process.SimulatedJvm;
import dev.heddle.jvm.statics.StaticState;
import dev.heddle.jvm.thread.DeadlockDetector;
import dev.heddle.jvm.thread.JdkLockWait;
import dev.heddle.system.definition.Definition;
import dev.heddle.system.journal.Database;
import dev.heddle.system.journal.StoredObject;
import dev.heddle.system.reflection.Hooks;
import dev.heddle.system.service.ServiceCalls;
import dev.heddle.system.workload.WorkloadCommands;
import dev.heddle.system.workload.WorkloadHistory;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** A system under test with the commands that a scenario's clients send to it. */
public abstract class ScenarioSystem implements TargetSystem {
    protected final Definition definition;
    /** The scenario's commands, or null if it has none. */
    protected final Commands commands;
    protected final World world;
    protected final SimulatedJvm jvm;
    protected final ServiceCalls services;
    private final StaticState defined;

    private final Optional<ListClient.Factory> list;
    private final Optional<NamedLeaders> namedLeaders;
    /** The client of the scenario's list in this execution, once it has been needed. */
    private Optional<ListClient> listClient = Optional.empty();

    /** The operations of the scenario's workload in this execution. */
    private Optional<WorkloadHistory> operations;

    protected ScenarioSystem(DefinedScenario scenario, World world) {
        this.world = world;
        definition = scenario.definition();
        defined = scenario.statics();
        commands = definition.commands();
        operations = definition.workload.map(WorkloadCommands::newHistory);
        jvm = new SimulatedJvm(world, scenario.loader(), newStatics(world::seed));
        jvm.beginAt(definition.date);
        services = new ServiceCalls(jvm);
        list = scenario.list();
        namedLeaders = definition.spec.services.stream().filter(LeaderReporter.class::isInstance).findFirst()
                .map(reporter -> new NamedLeaders((LeaderReporter) reporter, jvm));
    }

    private void attachListOnce() {
        if (listClient.isEmpty()) {
            listClient = list.map(factory -> factory.newClient(this));
            listClient.ifPresent(services::listen);
        }
    }

    @Override
    public final <T> Optional<T> attachment(Class<T> type) {
        attachListOnce();
        return listClient.filter(type::isInstance).map(type::cast);
    }

    public final World world() {
        return world;
    }

    public final Definition definition() {
        return definition;
    }

    /** Returns the simulated journal of this execution. */
    public abstract Database journal();

    /** Deserializes an object with the classes of a running process, if one can. */
    public abstract Optional<Object> deserialize(StoredObject.Serialized stored);

    @Override
    public final void reset() {
        listClient = Optional.empty();
        operations = definition.workload.map(WorkloadCommands::newHistory);
        services.reset();
        namedLeaders.ifPresent(NamedLeaders::clear);
        resetNodes();
    }

    /** Clears what the nodes have left of the last execution. */
    protected abstract void resetNodes();

    /** Returns the static state of a JVM that has just started; see {@link StaticState#restarted}. */
    protected final StaticState newStatics(LongSupplier seed) {
        boolean byAllNodes = false;
        return defined.restarted(seed, byAllNodes);
    }

    /** Like {@link #newStatics}, for a JVM that all nodes share. */
    protected final StaticState newSharedStatics(LongSupplier seed) {
        boolean byAllNodes = true;
        return defined.restarted(seed, byAllNodes);
    }

    @Override
    public final void start(Node node) {
        attachListOnce();
        observe(() -> definition.spec.services.forEach(services::start));
        startNode(node);
    }

    protected abstract void startNode(Node node);

    @Override
    public final void stop(Node node) {
        stopNode(node);
        jvm.tcp().crashed(node);
        services.crashed(node);
    }

    protected abstract void stopNode(Node node);

    @Override
    public final boolean namesLeader() {
        return namedLeaders.isPresent();
    }

    @Override
    public final List<String> leaders() {
        return namedLeaders.map(NamedLeaders::current).orElseGet(this::leadersOfPlatform);
    }

    /** See {@link #leaders}. */
    protected List<String> leadersOfPlatform() {
        return List.of();
    }

    @Override
    public final void abandon(Node node) {
        jvm.abandon(node);
    }

    @Override
    public final List<BlockedJob> blockedJobs() {
        return jvm.blockedJobs();
    }

    @Override
    public final boolean isPreempted() {
        return jvm.isPreempted();
    }

    @Override
    public final UncontrolledBehavior diagnose(UncontrolledBehavior hang) {
        return DeadlockDetector.diagnose(hang);
    }

    @Override
    public final void unblock(Thread blocked) {
        JdkLockWait.of(blocked).ifPresent(JdkLockWait::endHolder);
    }

    @Override
    public final void observe(Runnable engine) {
        jvm.runEngine(engine);
    }

    @Override
    public final boolean accepts(Node node, String command) {
        return commands == null || Hooks.call("Commands.sends", () -> commands.sends(command, node.name()));
    }

    @Override
    public final String operation(String text) {
        return commands == null
                ? null
                : Hooks.call("Commands.operation(\"" + text + "\")", () -> commands.operation(text));
    }

    @Override
    public final Message command(Endpoint client, Node node, String text, int operation) {
        if (commands == null) {
            throw new IllegalArgumentException("unexpected command \"" + text + "\": the scenario has no commands");
        }
        String completed = operations.map(history -> history.completeText(operation, world.cluster())).orElse(text);
        return message(client, node, completed, operation);
    }

    @Override
    public final boolean startsSessions(Node node) {
        return node.isClient() && definition.workload.isEmpty();
    }

    /** Returns the message for a client's command; see {@link #command}. */
    protected abstract Message message(Endpoint client, Node node, String text, int operation);

    /** Returns the contents of the message for a command's text. */
    protected final Object contents(String text, Client client) {
        try {
            return Hooks.required("Commands.message(\"" + text + "\")", () -> commands.message(text, client));
        } catch (HookError error) {
            throw error.reading(text);
        }
    }

    /** Returns the path of the actor that receives a command; see {@link Commands#receiver}. */
    protected final String receiver(String text) {
        return Hooks.required("Commands.receiver(\"" + text + "\")", () -> commands.receiver(text));
    }
}
