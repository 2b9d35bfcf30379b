package dev.heddle.system.scenario;

import dev.heddle.api.Client;
import dev.heddle.api.Commands;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.outcome.FactSource;
import dev.heddle.harness.invariant.outcome.FactSource.SourceKind;
import dev.heddle.harness.support.library.ApplicationCode;
import dev.heddle.harness.support.text.ObjectDocument;
import dev.heddle.harness.world.BlockedJob;
import dev.heddle.harness.world.ListSession;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.jvm.process.SimulatedJvm;
import dev.heddle.jvm.statics.StaticState;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.DeadlockDetector;
import dev.heddle.jvm.thread.JdkLockWait;
import dev.heddle.system.definition.Definition;
import dev.heddle.system.journal.Database;
import dev.heddle.system.journal.StoredObject;
import dev.heddle.system.list.ScenarioListSession;
import dev.heddle.system.outcome.JournalContents;
import dev.heddle.system.outcome.OutcomeSource;
import dev.heddle.system.property.ActorView;
import dev.heddle.system.property.ProcessView;
import dev.heddle.system.reflection.Hooks;
import dev.heddle.system.service.ServiceCalls;
import dev.heddle.system.workload.WorkloadCommands;
import dev.heddle.system.workload.WorkloadHistory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** A system under test with the commands that a scenario's clients send to it. */
public abstract class ScenarioSystem implements TargetSystem {
    protected final Definition definition;
    /** The scenario's commands, or null if it has none. */
    protected final Commands commands;
    protected final World world;
    protected final SimulatedJvm jvm;
    protected final ServiceCalls services;
    private final StaticState defined;

    /** The client of the scenario's list in this execution, once it has been needed. */
    private Optional<ScenarioListSession> session = Optional.empty();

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
        services = new ServiceCalls(jvm, definition.hasList());
    }

    @Override
    public final Optional<ListSession> listSession() {
        return session().map(Function.identity());
    }

    protected final Optional<ScenarioListSession> session() {
        if (session.isEmpty() && definition.hasList()) {
            Instant start = world.beginsAt(definition.date).instant();
            session = Optional.of(new ScenarioListSession(definition.requestFile, new Data(), start));
        }
        return session;
    }

    /** Returns the simulated journal of this execution. */
    protected abstract Database journal();

    /** See {@link ScenarioListSession.SystemData#deserialize}. */
    protected abstract Optional<Object> deserialize(StoredObject.Serialized stored);

    private final class Data implements ScenarioListSession.SystemData {
        @Override
        public List<OutcomeSource> sources() {
            return Stream.concat(services.outcomeSources().stream(), Stream.of(new JournalContents(journal())))
                    .toList();
        }

        @Override
        public List<Map.Entry<FactSource, Object>> actorStates() {
            return world.nodes().stream().filter(node -> node.up() && !node.isServer())
                    .flatMap(node -> Carrier.withoutEffect(() -> statesOn(node)).stream()).toList();
        }

        @Override
        public List<String> ignoredNames() {
            return definition.spec.ignoredFields;
        }

        @Override
        public Optional<Object> deserialize(StoredObject.Serialized stored) {
            return ScenarioSystem.this.deserialize(stored);
        }
    }

    /** Names an actor within a node by its class, because the node of a sharded entity depends on the timing. */
    private List<Map.Entry<FactSource, Object>> statesOn(Node node) {
        List<Map.Entry<FactSource, Object>> states = new ArrayList<>();
        List<Object> actors = new ArrayList<>(otherActors(node));
        NodeView view = view(node);
        if (view instanceof ProcessView process) {
            actors.addAll(process.objects());
        } else if (view != null) {
            Map<String, Object> fields = new TreeMap<>();
            view.fields((name, value) -> fields.put(name, ObjectDocument.of(value)));
            boolean isSelected = !(view instanceof ActorView own) || own.isSelected();
            SourceKind kind = isSelected ? SourceKind.SELECTED_STATE : SourceKind.PRIVATE_STATE;
            states.add(Map.entry(new FactSource(kind, node.name()), fields));
            if (view instanceof ActorView own) {
                actors.removeIf(actor -> actor == own.actor());
            }
        }
        actors.stream().filter(actor -> actor != null && ApplicationCode.contains(actor.getClass().getName()))
                .forEach(actor -> states.add(Map.entry(privateStateOf(actor), ObjectDocument.ofFields(actor))));
        return states;
    }

    private static FactSource privateStateOf(Object actor) {
        return new FactSource(SourceKind.PRIVATE_STATE, ApplicationCode.simpleName(actor.getClass().getName()));
    }

    @Override
    public final void reset() {
        session = Optional.empty();
        operations = definition.workload.map(WorkloadCommands::newHistory);
        services.reset();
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
        return Hooks.required("Commands.message(\"" + text + "\")", () -> commands.message(text, client));
    }

    /** Returns the path of the actor that receives a command; see {@link Commands#receiver}. */
    protected final String receiver(String text) {
        return Hooks.required("Commands.receiver(\"" + text + "\")", () -> commands.receiver(text));
    }
}
