package dev.heddle.akka.shared;

import akka.actor.Actor;
import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.Props;
import akka.dispatch.Envelope;
import dev.heddle.akka.actor.TypedActors;
import dev.heddle.api.Fake;
import dev.heddle.api.akka.ActorSpec;
import dev.heddle.api.akka.NodeContext;
import dev.heddle.api.experimental.Disk;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.system.definition.Definition;
import dev.heddle.system.property.ActorView;
import dev.heddle.system.reflection.Hooks;
import dev.heddle.system.scenario.NodeStorage;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** A node that is a top-level actor, as the scenario sees it. */
final class ActorNode implements NodeContext {
    private final SharedHost host;
    private final Definition definition;
    private final ActorSpec.Settings spec;
    private final NodeSlot slot;
    private final World world;
    /** Reads the state of the running actor. */
    private final Supplier<NodeView> view;
    private final NodeActor factory;

    ActorNode(SharedHost host, Definition definition, Node node, World world) {
        this.host = host;
        this.definition = definition;
        this.world = world;
        slot = host.slot(node);
        // Akka compares references by path and uid, so the uid must be the same in all runs and incarnations.
        slot.ref = new NodeRef(host, host.system().guardian().path().child(name()).withUid(node.index() + 1), slot);
        String hook = "the state of " + name();
        spec = ActorSpec.Settings.of(definition.specs().get(node.index()));
        Supplier<NodeView> state = () -> viewOf(TypedActors.instance(actor()));
        view = () -> Hooks.call(hook, state);
        factory = new NodeActor(spec.factory(), this);
    }

    private NodeView viewOf(Object actor) {
        if (!spec.stateOwner().isInstance(actor)) {
            return null;
        }
        Object state = spec.reader().apply(actor);
        return ActorView.of(actor, state, incarnation(), state != actor || spec.stateOwner() != Object.class);
    }

    /** Creates the node's actor, and sends it the deferred watches and the initial messages. */
    void start(SimulatedProcess process) {
        slot.begin(process);
        process.attach(host);
        process.run(slot.node.endpoint(), () -> {
            createActor();
            host.jvm().runDeferred();
            if (slot.top != null) {
                slot.earlyWatches.forEach(slot.top.cell()::sendSystemMessage);
                spec.firstMessages().forEach(this::sendFirst);
            }
            slot.earlyWatches.clear();
        });
    }

    private void createActor() {
        Props props = factory.props();
        host.reserveUid(slot.ref.path().uid());
        try {
            host.system().actorOf(props, name());
        } finally {
            // The creation may have failed before it took the uid.
            host.takeNextUid();
        }
    }

    /**
     * Sends one of the node's initial messages. In asynchronous timing, the message bypasses the advice and gets no
     * record, so that it is handled in the step that starts the node.
     */
    private void sendFirst(Function<NodeContext, Object> first) {
        Object message = Hooks.required("receivesFirst of " + name(), () -> first.apply(this));
        Envelope envelope = Envelope.apply(message, ActorRef.noSender(), host.system());
        ActorCell cell = slot.top.cell();
        if (world.simulated()) {
            cell.sendMessage(envelope);
        } else {
            cell.dispatcher().dispatch(cell, envelope);
        }
    }

    /** Returns the node's top-level actor, or null if it is not running. */
    Actor actor() {
        return slot.top == null ? null : slot.top.cell().actor();
    }

    /** Returns the node's state, or null if its actor is not running. */
    NodeView view() {
        return actor() == null ? null : slot.process.observe(view);
    }

    @Override
    public String name() {
        return slot.node.name();
    }

    @Override
    public List<String> nodes() {
        return definition.nodes();
    }

    @Override
    public ActorRef ref(String name) {
        Node named = world.node(name);
        if (named == null) {
            throw HookError.wrong("the scenario", "refers to the unknown node '" + name + "' (known nodes: "
                    + String.join(", ", nodes()) + ")");
        }
        return host.slot(named).ref;
    }

    @Override
    public <T> T use(Fake<T> service) {
        host.services().start(service);
        return service.client();
    }

    @Override
    public Disk disk() {
        return new NodeStorage(slot.node.disk());
    }

    @Override
    public int incarnation() {
        return slot.node.incarnation();
    }

    @Override
    public long executionSeed() {
        return world.seed();
    }
}
