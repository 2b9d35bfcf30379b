package dev.heddle.akka;

import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.actor.ActorRefProvider;
import akka.actor.InternalActorRef;
import akka.actor.Nobody$;
import akka.dispatch.sysmsg.DeathWatchNotification;
import akka.dispatch.sysmsg.SystemMessage;
import akka.dispatch.sysmsg.Watch;
import dev.heddle.akka.internal.AddressRef;
import scala.collection.Iterator;

/** The address of a node. It equals the reference of the node's actor in every incarnation. */
final class NodeRef extends AddressRef {
    private static final long serialVersionUID = 1;

    private final transient SystemController controller;
    private final transient ActorSlot slot;

    NodeRef(SystemController controller, ActorRefProvider provider, ActorPath path, ActorSlot slot) {
        super(provider, path);
        this.controller = controller;
        this.slot = slot;
    }

    ActorSlot slot() {
        return slot;
    }

    @Override
    public void $bang(Object message, ActorRef sender) {
        controller.send(slot, message, sender);
    }

    @Override
    public void sendSystemMessage(SystemMessage message) {
        CellState top = slot.top();
        if (top != null) {
            top.cell.sendSystemMessage(message);
        } else if (slot.node().incarnation() == 0) {
            slot.watchLater(message);
        } else if (message instanceof Watch watch) {
            InternalActorRef watcher = watch.watcher();
            watcher.sendSystemMessage(new DeathWatchNotification(watch.watchee(), false, false));
        }
    }

    @Override
    public void stop() {
        CellState top = slot.top();
        if (top != null) {
            top.cell.self().stop();
        }
    }

    @Override
    public InternalActorRef getChild(Iterator<String> names) {
        CellState top = slot.top();
        if (names.isEmpty()) {
            return this;
        }
        return top == null ? Nobody$.MODULE$ : top.cell.self().getChild(names);
    }
}
