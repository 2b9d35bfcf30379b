package dev.heddle.akka.cluster;

import akka.Done;
import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.actor.ActorSelectionMessage;
import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.InternalActorRef;
import akka.actor.RootActorPath;
import akka.dispatch.sysmsg.DeathWatchNotification;
import akka.dispatch.sysmsg.SystemMessage;
import akka.event.LoggingAdapter;
import akka.event.NoLogging$;
import akka.remote.AddressUidExtension;
import akka.remote.HeartbeatMessage;
import akka.remote.MessageSerializer;
import akka.remote.RemoteActorRef;
import akka.remote.RemoteActorRefProvider;
import akka.remote.RemoteTransport;
import akka.remote.UniqueAddress;
import akka.remote.WireFormats.SerializedMessage;
import akka.remote.artery.GracefulShutdownQuarantinedEvent;
import akka.remote.artery.InboundEnvelope$;
import akka.remote.artery.MessageDispatcher;
import akka.remote.artery.QuarantinedEvent;
import akka.remote.artery.ThisActorSystemQuarantinedEvent;
import akka.serialization.Serialization;
import akka.serialization.Serialization$;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import scala.Option;
import scala.concurrent.Future;

/**
 * Replaces Artery, Akka's transport between nodes: each message is serialized and becomes an event of the engine.
 *
 * <p>Like Artery, it never loses system messages unless the receiver crashes, and refuses messages from quarantined
 * nodes.
 */
public final class SimulatedTransport extends RemoteTransport {
    private final Wire wire;
    private final Set<Long> quarantined = new HashSet<>();
    /** The uid of the incarnation that last sent something, by its address. */
    private final Map<Address, Long> peers = new HashMap<>();
    private MessageDispatcher dispatcher;
    private long uid;
    private boolean leaving;
    private boolean closed;

    /** The network between the nodes of a cluster, as one node sees it. */
    public interface Wire {
        /** Returns the address of the node. */
        Address address();

        /** Called when the transport has started. */
        default void started() {}

        /** Returns the transport of the node that is running at an address, or null. */
        SimulatedTransport at(Address address);

        /**
         * Sends a message to another node. It is lost if no process runs there.
         *
         * @param message the message to show in traces
         * @param lossless true if the network must deliver it, unless the receiver crashes
         * @param arrives called with the receiver's transport when it arrives
         */
        void send(ActorPath to, Object message, boolean lossless, Consumer<SimulatedTransport> arrives);

        /** Returns the entries of a durable store of this node. They survive crashes. */
        Map<String, SerializedMessage> durableData(String store);

        /** Reports a message that cannot be serialized. */
        void failed(Throwable cause);
    }

    public SimulatedTransport(ExtendedActorSystem system, RemoteActorRefProvider provider, Wire wire) {
        super(system, provider);
        this.wire = wire;
    }

    private UniqueAddress self() {
        return new UniqueAddress(wire.address(), uid);
    }

    @Override
    public void start() {
        dispatcher = new MessageDispatcher(system(), provider());
        uid = AddressUidExtension.get(system()).longAddressUid();
        wire.started();
    }

    @Override
    public void send(Object message, ActorRef sender, RemoteActorRef recipient) {
        SimulatedTransport to = wire.at(recipient.path().address());
        // Actor selections bypass the quarantine, because they may reach a new incarnation.
        boolean selection = message instanceof ActorSelectionMessage;
        if (closed || to != null && !selection && quarantined.contains(to.uid) || isSuperfluous(message)) {
            return;
        }
        Object content = selection ? ((ActorSelectionMessage) message).msg() : message;
        try {
            SerializedMessage serialized = MessageSerializer.serialize(system(), message);
            String receiver = recipient.path().toSerializationFormat();
            String from = sender == null ? null : pathWithAddress(sender);
            wire.send(recipient.path(), content, message instanceof SystemMessage,
                    there -> there.receive(this, serialized, receiver, from, content instanceof HeartbeatMessage));
        } catch (Exception e) {
            // Report the root cause: Akka's exception names only the wrapper, such as ShardingEnvelope.
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            wire.failed(cause);
        }
    }

    /**
     * Returns the path under which other nodes reach an actor. Without the transport information, Akka omits the
     * address of a reference that has no cell, such as the sender of an ask or a stage of a stream.
     */
    private String pathWithAddress(ActorRef actor) {
        return Serialization$.MODULE$.withTransportInformation(
                system(), () -> Serialization.serializedActorPath(actor));
    }

    /** Returns true for a death watch notification from a leaving node. The cluster reports those deaths itself. */
    private boolean isSuperfluous(Object message) {
        return message instanceof DeathWatchNotification notice && !notice.addressTerminated()
                && leaving;
    }

    /** Called when the actor system begins to terminate. */
    public void beginTermination() {
        leaving = true;
    }

    private void receive(
            SimulatedTransport from, SerializedMessage message, String recipient, String sender, boolean heartbeat) {
        if (closed || dispatcher == null) {
            return;
        }
        if (quarantined.contains(from.uid)) {
            if (!heartbeat) {
                refuse(from);
            }
            return;
        }
        peers.put(from.wire.address(), from.uid);
        Object content = MessageSerializer.deserialize(system(), message);
        InternalActorRef receiver = (InternalActorRef) provider().resolveActorRef(recipient);
        ActorRef by = sender == null ? null : provider().resolveActorRef(sender);
        dispatcher.dispatch(InboundEnvelope$.MODULE$.apply(receiver, content, by, from.uid, null));
    }

    /** Tells another node that this one has quarantined it. */
    private void refuse(SimulatedTransport other) {
        wire.send(RootActorPath.apply(other.wire.address(), "/"), "Quarantined", false,
                there -> there.quarantinedBy(self()));
    }

    private void quarantinedBy(UniqueAddress other) {
        system().eventStream().publish(new ThisActorSystemQuarantinedEvent(self(), other));
    }

    @Override
    public void quarantine(Address address, Option<Object> incarnation, String reason) {
        quarantine(address, incarnation, reason, false);
    }

    /**
     * Refuses all further messages of an incarnation. Ignores nodes that have not been heard of, or have been replaced
     * by a new incarnation, as Artery does.
     *
     * @param harmless true if the node has left gracefully, and need not be told
     */
    public void quarantine(Address address, Option<Object> incarnation, String reason, boolean harmless) {
        if (!incarnation.isDefined() || !incarnation.get().equals(peers.get(address))
                || !quarantined.add((Long) incarnation.get())) {
            return;
        }
        UniqueAddress node = new UniqueAddress(address, (Long) incarnation.get());
        if (harmless) {
            system().eventStream().publish(new GracefulShutdownQuarantinedEvent(node, reason));
            return;
        }
        system().eventStream().publish(new QuarantinedEvent(node));
        SimulatedTransport other = wire.at(address);
        if (other != null && other.uid == node.uid()) {
            refuse(other);
        }
    }

    /** Returns the entries of a durable store of this node. They survive crashes. */
    Map<String, SerializedMessage> durableData(String store) {
        return wire.durableData(store);
    }

    /** Returns true once the transport has been shut down. */
    public boolean isClosed() {
        return closed;
    }

    @Override
    public Future<Done> shutdown() {
        closed = true;
        return Future.successful(Done.getInstance());
    }

    @Override
    public scala.collection.immutable.Set<Address> addresses() {
        return new scala.collection.immutable.Set.Set1<>(wire.address());
    }

    @Override
    public Address defaultAddress() {
        return wire.address();
    }

    @Override
    public Address localAddressForRemote(Address remote) {
        return wire.address();
    }

    @Override
    public LoggingAdapter log() {
        return NoLogging$.MODULE$;
    }
}
