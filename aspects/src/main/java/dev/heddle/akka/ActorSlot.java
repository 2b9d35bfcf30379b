package dev.heddle.akka;

import akka.actor.Actor;
import akka.actor.ActorRef;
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
    private final NodeRef ref;
    /** The name of {@link #view} in error messages. */
    private final String viewHook;
    private Function<Object, NodeView> view;
    private NodeActor actor;
    private final List<SystemMessage> early = new ArrayList<>();
    private CellState top;

    ActorSlot(AkkaSystem system, Node node, NodeRef ref) {
        super(node);
        this.system = system;
        this.ref = ref;
        viewHook = "the state of " + node.name();
    }

    /** Defers a watch until the node's first start. */
    void watchLater(SystemMessage watch) {
        early.add(watch);
    }

    /** Sends the watches that were waiting for the node to start. */
    void booted() {
        if (top != null) {
            early.forEach(top.cell::sendSystemMessage);
        }
        early.clear();
    }

    /** Clears the state of the last execution. */
    void reset() {
        top = null;
        early.clear();
    }

    /** Removes the current actor. */
    void end() {
        top = null;
    }

    NodeRef ref() {
        return ref;
    }

    NodeActor actor() {
        return actor;
    }

    void actor(NodeActor own) {
        actor = own;
    }

    /** Sets the function that reads the node's state from its actor. */
    void view(Function<Object, NodeView> ownView) {
        view = ownView;
    }

    /** Returns the node's state, or null if its actor is not running. */
    NodeView view() {
        Actor actor = top == null ? null : top.cell.actor();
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
        system.controller().runStep(() -> system.deadLetter(envelope, ref));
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
        return system.controller().services().proxy(service);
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
