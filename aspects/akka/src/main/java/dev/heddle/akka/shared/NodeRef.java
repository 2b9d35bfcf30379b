package dev.heddle.akka.shared;

import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.actor.InternalActorRef;
import akka.actor.Nobody$;
import akka.dispatch.Envelope;
import akka.dispatch.sysmsg.DeathWatchNotification;
import akka.dispatch.sysmsg.SystemMessage;
import akka.dispatch.sysmsg.Watch;
import dev.heddle.akka.internal.AddressRef;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.jvm.thread.SimulatedThread;
import scala.collection.Iterator;

/** The address of a node. It equals the reference of the node's actor in every incarnation. */
final class NodeRef extends AddressRef {
    private static final long serialVersionUID = 1;

    private final transient SharedHost host;
    private final transient NodeSlot slot;

    NodeRef(SharedHost host, ActorPath path, NodeSlot slot) {
        super(host.system().provider(), path);
        this.host = host;
        this.slot = slot;
    }

    @Override
    public void $bang(Object message, ActorRef sender) {
        Envelope envelope = Envelope.apply(message, sender, host.system());
        Endpoint from = SimulatedThread.currentOwner();
        if (from != null && from.node() != slot.node) {
            host.sendRemote(from, slot.receiver(), envelope);
        } else if (slot.top != null) {
            slot.top.cell().sendMessage(envelope);
        }
    }

    @Override
    public void sendSystemMessage(SystemMessage message) {
        if (slot.top != null) {
            slot.top.cell().sendSystemMessage(message);
        } else if (slot.node.incarnation() == 0) {
            slot.earlyWatches.add(message);
        } else if (message instanceof Watch watch) {
            InternalActorRef watcher = watch.watcher();
            watcher.sendSystemMessage(new DeathWatchNotification(watch.watchee(), false, false));
        }
    }

    @Override
    public void stop() {
        if (slot.top != null) {
            slot.top.cell().self().stop();
        }
    }

    @Override
    public InternalActorRef getChild(Iterator<String> names) {
        if (names.isEmpty()) {
            return this;
        }
        return slot.top == null ? Nobody$.MODULE$ : slot.top.cell().self().getChild(names);
    }
}
