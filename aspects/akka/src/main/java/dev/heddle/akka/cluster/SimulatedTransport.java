package dev.heddle.akka.cluster;

import akka.Done;
import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.actor.ActorSelectionMessage;
import akka.actor.Address;
import akka.actor.DeadLetter;
import akka.actor.Dropped;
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
import akka.remote.OversizedPayloadException;
import akka.remote.RemoteActorRef;
import akka.remote.RemoteActorRefProvider;
import akka.remote.RemoteTransport;
import akka.remote.RemoteTransportException;
import akka.remote.UniqueAddress;
import akka.remote.WireFormats.SerializedMessage;
import akka.remote.artery.GracefulShutdownQuarantinedEvent;
import akka.remote.artery.InboundEnvelope$;
import akka.remote.artery.MessageDispatcher;
import akka.remote.artery.QuarantinedEvent;
import akka.remote.artery.ThisActorSystemQuarantinedEvent;
import akka.serialization.Serialization;
import akka.serialization.Serialization$;
import dev.heddle.akka.text.Texts;
import java.net.BindException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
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
    private final RemotingSettings settings;
    private final ToLongFunction<ActorPath> frameBytes;
    private final int queueSize;
    /** The uids of the quarantined systems. The value is true if the system has left gracefully. */
    private final Map<Long, Boolean> quarantined = new HashMap<>();
    /** The messages that have not been serialized yet, and their number for each address. */
    private final Deque<Runnable> outbound = new ArrayDeque<>();
    private final Map<Address, Integer> queued = new HashMap<>();
    /** The uid of the incarnation that last sent something, by its address. */
    private final Map<Address, Long> peers = new HashMap<>();
    /** The systems with which this one has exchanged a message. */
    private final Set<SimulatedTransport> associated = new LinkedHashSet<>();
    /** The number of system messages that are on their way, by the uid of their receiver. */
    private final Map<Long, Integer> unacknowledged = new HashMap<>();
    private MessageDispatcher dispatcher;
    private long uid;
    private boolean leaving;
    private boolean closed;

    /** The network between the nodes of a cluster, as one node sees it. */
    public interface Wire {
        /** Returns the address of the node. */
        Address address();

        /** Returns the transport of the node that is running at an address, or null. */
        SimulatedTransport at(Address address);

        /**
         * Sends a message to another node. It is lost if no process runs there.
         *
         * @param message the message to show in traces
         * @param arrives called with the receiver's transport when it arrives
         */
        void send(ActorPath to, Object message, Route route, Consumer<SimulatedTransport> arrives);

        /** Runs code if the message that was just sent to an address cannot wait any longer for a system there. */
        void ifUnreachable(Address address, Runnable code);

        /** Runs code when the running handler returns or waits. */
        void later(Runnable code);

        /** Reports a message that cannot be serialized, or is too large. */
        void failed(Throwable cause);
    }

    /** The ways in which a message travels. */
    public enum Route {
        /** In order with the other messages. A broken connection loses the message. */
        ORDINARY,
        /** In order with the other messages. The message arrives unless its receiver crashes. */
        RELIABLE,
        /** Reliably, and over a connection of its own, so that it can overtake ordinary messages. */
        CONTROL
    }

    public SimulatedTransport(ExtendedActorSystem system, RemoteActorRefProvider provider, Wire wire) {
        super(system, provider);
        this.wire = wire;
        settings = new RemotingSettings(system.settings().config());
        frameBytes = settings.frameBytes();
        queueSize = settings.queueSize();
    }

    private UniqueAddress self() {
        return new UniqueAddress(wire.address(), uid);
    }

    @Override
    public void start() {
        dispatcher = new MessageDispatcher(system(), provider());
        uid = AddressUidExtension.get(system()).longAddressUid();
    }

    /**
     * Queues a message. As in Artery, it is serialized later, so it includes any change that its sender makes until
     * then. The messages of Akka's own protocols never change, so they are serialized at once if the queue is empty.
     */
    @Override
    public void send(Object message, ActorRef sender, RemoteActorRef recipient) {
        Address address = recipient.path().address();
        SimulatedTransport to = wire.at(address);
        // Actor selections bypass the quarantine, because they may reach a new incarnation.
        boolean selection = message instanceof ActorSelectionMessage;
        Object content = selection ? ((ActorSelectionMessage) message).msg() : message;
        if (closed || to != null && !selection && quarantined.containsKey(to.uid) || isSuperfluous(message)) {
            return;
        } else if (outbound.isEmpty() && Texts.isInternal(content)) {
            transmit(message, content, sender, recipient);
        } else if (message instanceof SystemMessage || queued.merge(address, 1, Integer::sum) <= queueSize) {
            outbound.add(() -> transmit(message, content, sender, recipient));
            if (outbound.size() == 1) {
                wire.later(this::flush);
            }
        } else {
            system().eventStream().publish(new Dropped(
                    message, "Due to overflow of send queue, size [" + queueSize + "]", sender, recipient));
            system().deadLetters().tell(content, sender);
        }
    }

    private void flush() {
        while (!outbound.isEmpty()) {
            outbound.remove().run();
        }
        queued.clear();
    }

    /** @param content the message without the wrapper of an actor selection */
    private void transmit(Object message, Object content, ActorRef sender, RemoteActorRef recipient) {
        Address address = recipient.path().address();
        Long peer = message instanceof SystemMessage ? peers.get(address) : null;
        if (peer != null && unacknowledged.merge(peer, 1, Integer::sum) > settings.systemMessageBufferSize()) {
            quarantine(address, Option.apply(peer), "System message delivery buffer overflow");
            return;
        }
        try {
            SerializedMessage serialized = MessageSerializer.serialize(system(), message);
            long limit = frameBytes.applyAsLong(recipient.path());
            if (serialized.getSerializedSize() > limit) {
                throw new OversizedPayloadException("a " + content.getClass().getSimpleName() + " is dropped, because"
                        + " it is larger than the maximum-frame-size of " + limit + " bytes");
            }
            String receiver = recipient.path().toSerializationFormat();
            String from = sender == null ? null : pathWithAddress(sender);
            wire.send(recipient.path(), content, routeOf(message, receiver), there -> {
                unacknowledged.computeIfPresent(peer, (any, count) -> count - 1);
                there.receive(this, serialized, receiver, from, content instanceof HeartbeatMessage);
            });
            if (!(message instanceof SystemMessage)) {
                // The dead letters answer an Identify, so that the resolution of a selection fails.
                wire.ifUnreachable(recipient.path().address(),
                        () -> system().deadLetters().tell(new DeadLetter(content,
                                sender == null ? system().deadLetters() : sender, recipient), sender));
            }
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
     * Returns the route of a message. The system messages for a remotely deployed actor stay in order, because they
     * must not overtake its creation.
     */
    private Route routeOf(Object message, String receiver) {
        if (!(message instanceof SystemMessage)) {
            return Route.ORDINARY;
        }
        boolean inOrder = !settings.isArtery() || receiver.contains("/remote/")
                || message instanceof DeathWatchNotification && settings.flushesBeforeDeathWatch();
        return inOrder ? Route.RELIABLE : Route.CONTROL;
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
                && leaving && settings.isClustered();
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
        if (quarantined.containsKey(from.uid)) {
            if (!heartbeat && (!quarantined.get(from.uid) || settings.propagatesHarmlessQuarantine())) {
                refuse(from);
            }
            return;
        }
        peers.put(from.wire.address(), from.uid);
        associated.add(from);
        from.associated.add(this);
        Object content = MessageSerializer.deserialize(system(), message);
        InternalActorRef receiver = (InternalActorRef) provider().resolveActorRef(recipient);
        ActorRef by = sender == null ? null : provider().resolveActorRef(sender);
        dispatcher.dispatch(InboundEnvelope$.MODULE$.apply(receiver, content, by, from.uid, null));
    }

    /** Tells another node that this one has quarantined it. */
    private void refuse(SimulatedTransport other) {
        wire.send(RootActorPath.apply(other.wire.address(), "/"), "Quarantined", Route.ORDINARY,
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
                || quarantined.putIfAbsent((Long) incarnation.get(), harmless) != null) {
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

    /** Returns true once the transport has been shut down. */
    public boolean isClosed() {
        return closed;
    }

    @Override
    public Future<Done> shutdown() {
        flush();
        closed = true;
        // The members of a cluster learn of the end from their gossip.
        if (settings.isArtery() && !settings.isClustered()) {
            associated.stream().filter(other -> !other.closed).forEach(this::announceEnd);
        }
        return Future.successful(Done.getInstance());
    }

    private void announceEnd(SimulatedTransport other) {
        wire.send(RootActorPath.apply(other.wire.address(), "/"), "ActorSystemTerminating", Route.RELIABLE,
                there -> there.ended(self()));
    }

    /** Quarantines a system that has announced its end, once its last messages have had the time to arrive. */
    private void ended(UniqueAddress other) {
        if (!leaving) {
            peers.putIfAbsent(other.address(), other.uid());
            system().scheduler().scheduleOnce(settings.shutdownFlushTimeout(),
                    () -> quarantine(other.address(), Option.apply(other.uid()), "ActorSystem terminated", true),
                    system().dispatcher());
        }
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
        if (!remote.protocol().equals(wire.address().protocol())) {
            // Akka turns the exception into a reference to no actor, as it does with those of its own transports.
            throw new IllegalArgumentException("wrong protocol of " + remote + ", expected "
                    + wire.address().protocol());
        }
        return wire.address();
    }

    @Override
    public LoggingAdapter log() {
        return NoLogging$.MODULE$;
    }

    /** Returns Artery's exception for an address that is in use. */
    public static RuntimeException cannotBind(Address address) {
        return new RemoteTransportException("Failed to bind to " + address, new BindException());
    }
}
