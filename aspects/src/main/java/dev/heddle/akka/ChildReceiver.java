package dev.heddle.akka;

import akka.actor.ActorCell;
import akka.actor.ActorRefWithCell;
import akka.actor.InternalActorRef;
import akka.dispatch.Envelope;
import dev.heddle.harness.world.Endpoint;

/** A descendant of a node's top-level actor that receives a command. It is looked up at delivery. */
final class ChildReceiver extends Receiver {
    private final SystemController controller;
    private final ActorSlot node;
    private final String path;
    private final Endpoint endpoint;

    ChildReceiver(SystemController controller, ActorSlot node, String path) {
        this.controller = controller;
        this.node = node;
        this.path = path;
        endpoint = controller.port().endpoint(node.node(), node.name() + "/" + path);
    }

    @Override
    Endpoint endpoint() {
        return endpoint;
    }

    @Override
    void accept(Envelope envelope) {
        ActorCell cell = node.top() == null ? null : node.top().cell;
        for (String name : path.split("/")) {
            InternalActorRef child = cell == null ? null : cell.getSingleChild(name);
            boolean living = child instanceof ActorRefWithCell ref && ref.underlying() instanceof ActorCell;
            cell = living ? (ActorCell) ((ActorRefWithCell) child).underlying() : null;
        }
        if (cell == null) {
            node.drop(envelope);
        } else {
            controller.state(cell).accept(envelope);
        }
    }
}
