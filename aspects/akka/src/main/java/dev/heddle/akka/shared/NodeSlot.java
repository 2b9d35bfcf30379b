package dev.heddle.akka.shared;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorSystemImpl;
import akka.actor.DeadLetter;
import akka.dispatch.Envelope;
import akka.dispatch.sysmsg.SystemMessage;
import dev.heddle.akka.actor.Activity;
import dev.heddle.akka.actor.ActorHost;
import dev.heddle.akka.actor.ActorIdentity;
import dev.heddle.akka.actor.Receiver;
import dev.heddle.akka.internal.AddressRef;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.jvm.process.SimulatedProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The adapter's state for a node that is a top-level actor. It receives the messages sent to the node's address. */
final class NodeSlot {
    final Node node;
    /** The watches that are deferred until the node's first start. */
    final List<SystemMessage> earlyWatches = new ArrayList<>();
    AddressRef ref;
    SimulatedProcess process;
    /** The node's top-level actor, or null if the node is down. */
    ActorIdentity top;
    private Receiver address;
    private int names;
    private int asks;

    NodeSlot(Node node) {
        this.node = node;
    }

    /** Starts a new incarnation. */
    void begin(SimulatedProcess started) {
        process = started;
        names = 0;
        asks = 0;
    }

    /** Clears the state of the last execution. */
    void reset() {
        top = null;
        process = null;
        earlyWatches.clear();
    }

    /** Returns a name for an anonymous top-level actor that the node creates. */
    String nextName() {
        return "$" + node.name() + "-" + ++names;
    }

    /** Returns the last path element for the node's next ask. */
    String nextAsk() {
        return node.name() + PendingAsks.MARK + ++asks;
    }

    private Receiver receiver(Endpoint endpoint, Supplier<ActorCell> cell) {
        return new Receiver(endpoint, (envelope, arrived) -> enqueue(cell.get(), envelope, arrived));
    }

    /** Returns a receiver for the node's address. */
    Receiver receiver() {
        // A node has a new endpoint in each execution.
        if (address == null || address.endpoint() != node.endpoint()) {
            address = receiver(node.endpoint(), () -> top == null ? null : top.cell());
        }
        return address;
    }

    /**
     * Returns a receiver for one of the node's actors. A message to the top-level actor reaches the incarnation that is
     * running when the message arrives.
     */
    Receiver receiver(ActorIdentity actor) {
        return actor.isTop() ? receiver() : receiver(actor.endpoint(), actor::cell);
    }

    /** Returns a receiver for a path below the top-level actor. The path is resolved when a message arrives. */
    Receiver receiver(Endpoint endpoint, String path) {
        return receiver(endpoint, () -> {
            ActorCell cell = top == null ? null : top.cell();
            for (String name : path.split("/")) {
                cell = cell == null ? null : ActorHost.cellOf(cell.getSingleChild(name));
            }
            return cell;
        });
    }

    /**
     * Passes an incoming message to an actor, or to dead letters.
     *
     * @param cell null if there is no such actor
     */
    private void enqueue(ActorCell cell, Envelope envelope, Message arrived) {
        process.run(arrived.to(), cell == null
                ? () -> sendToDeadLetters(envelope)
                : Activity.passingOn(arrived, new Enqueuing(cell, envelope)));
    }

    private void sendToDeadLetters(Envelope envelope) {
        ActorSystemImpl system = ActorHost.current().system();
        ActorRef receiver = system.provider().resolveActorRef(system.guardian().path().child(node.name()));
        system.deadLetters().tell(new DeadLetter(envelope.message(), envelope.sender(), receiver), envelope.sender());
    }

    /** A record instead of a lambda, which only the optimizing compiler allocates quickly. */
    private record Enqueuing(ActorCell cell, Envelope envelope) implements Runnable {
        @Override
        public void run() {
            cell.sendMessage(envelope);
        }
    }
}
