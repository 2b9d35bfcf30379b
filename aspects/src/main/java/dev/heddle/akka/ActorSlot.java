package dev.heddle.akka;

import akka.actor.Actor;
import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.actor.ActorSystemImpl;
import akka.actor.DeadLetter;
import akka.actor.Props;
import akka.dispatch.Envelope;
import akka.dispatch.sysmsg.SystemMessage;
import dev.heddle.api.NodeContext;
import dev.heddle.api.StandIn;
import dev.heddle.harness.disk.Disk;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.world.HookError;
import dev.heddle.harness.world.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** A node that is a top-level actor of the actor system. */
final class ActorSlot extends NodeSlot implements NodeContext {
    private final AkkaSystem system;
    private final SystemController controller;
    private final ActorSystemImpl actors;
    private final NodeRef ref;
    /** The name of {@link #view} in error messages. */
    private final String viewHook;
    private final Function<Object, NodeView> view;
    private final NodeActor factory;
    private final List<SystemMessage> earlyWatches = new ArrayList<>();
    private CellState top;

    ActorSlot(AkkaSystem system, Node node, ActorSystemImpl actors) {
        super(node);
        this.system = system;
        this.actors = actors;
        controller = system.controller();
        // The uid is constant over runs and incarnations, because references are equal if path and uid are.
        ActorPath path = actors.guardian().path().child(name()).withUid(node.index() + 1);
        ref = new NodeRef(controller, actors.provider(), path, this);
        viewHook = "the state of " + name();
        view = system.definition.view(this);
        factory = new NodeActor(system.definition.actor(name()), this);
    }

    /** Creates the node's actor, then sends the deferred watches and the initial messages. */
    void start() {
        begin(controller.port().random().nextLong());
        controller.runStep(this::createActor);
        controller.runStep(this::sendEarlyWatches);
        for (Function<NodeContext, Object> first : system.definition.firstMessages(name())) {
            Object message = Hooks.required("receivesFirst of " + name(), () -> first.apply(this));
            accept(Envelope.apply(message, ActorRef.noSender(), actors));
        }
    }

    private void createActor() {
        Props props = factory.props();
        controller.naming().nextUid(ref.path().uid());
        try {
            actors.actorOf(props, name());
        } finally {
            controller.naming().nextUid(0);
        }
    }

    private void sendEarlyWatches() {
        if (top != null) {
            earlyWatches.forEach(top.cell::sendSystemMessage);
        }
        earlyWatches.clear();
    }

    /** Defers a watch until the node's first start. */
    void watchLater(SystemMessage watch) {
        earlyWatches.add(watch);
    }

    /** Clears the state of the last execution. */
    void reset() {
        top = null;
        earlyWatches.clear();
    }

    NodeRef ref() {
        return ref;
    }

    /** Returns the node's top-level actor, or null if it is not running. */
    Actor actor() {
        return top == null ? null : top.cell.actor();
    }

    /** Returns the node's state, or null if its actor is not running. */
    NodeView view() {
        Actor actor = actor();
        return actor == null ? null : Hooks.call(viewHook, () -> view.apply(TypedActors.instance(actor)));
    }

    @Override
    CellState top() {
        return top;
    }

    void top(CellState actor) {
        top = actor;
    }

    @Override
    void accept(Envelope envelope) {
        if (top != null) {
            top.accept(envelope);
        } else {
            drop(envelope);
        }
    }

    /** Drops a message that has no receiver. */
    void drop(Envelope envelope) {
        controller.runStep(() -> actors.deadLetters().tell(
                new DeadLetter(envelope.message(), envelope.sender(), ref), envelope.sender()));
    }

    @Override
    public List<String> nodes() {
        return system.definition.nodes();
    }

    @Override
    public ActorRef ref(String name) {
        ActorSlot named = system.slot(name);
        if (named == null) {
            throw HookError.wrong("the scenario", "refers to the unknown node '" + name + "' (known nodes: "
                    + String.join(", ", nodes()) + ")");
        }
        return named.ref;
    }

    @Override
    public <T> T use(StandIn<T> service) {
        return controller.services().proxy(service);
    }

    @Override
    public Disk disk() {
        return node().disk();
    }

    @Override
    public int incarnation() {
        return node().incarnation();
    }

    @Override
    public long executionSeed() {
        return system.world.seed();
    }
}
