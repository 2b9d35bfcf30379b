package dev.heddle.akka.process;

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
import akka.actor.SelectChildName;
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
import dev.heddle.akka.internal.Conversions;
import dev.heddle.akka.internal.Payloads;
import dev.heddle.akka.text.Texts;
import dev.heddle.harness.world.host.AppVersion;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.system.cluster.RemoteSystem;
import dev.heddle.system.cluster.SystemAddress;
import dev.heddle.system.journal.StoredObject;
import java.net.BindException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.concurrent.Future;

/**
 * A replacement for Artery, Akka's transport between nodes: each message is serialized and becomes an engine event.
 *
 * <p>Like Artery, it never loses system messages unless the receiver crashes, and rejects messages from quarantined
 * nodes.
 */
final class SimulatedTransport extends RemoteTransport implements RemoteSystem {
    private static final String OWN_PACKAGE = "akka.";
    /** The cluster module is optional, so its class cannot be linked here. */
    private static final String GOSSIP_STATUS = "akka.cluster.GossipStatus";
    /** The size of the part of Artery's header that precedes the sender, the recipient and the manifest. */
    private static final int FIXED_HEADER_BYTES = 28;

    private final Wire wire;
    private final Address own;
    private final RemotingSettings settings;
    private final ToLongFunction<ActorPath> frameBytes;
    private final int queueSize;
    private final boolean hasSeveralInboundLanes;
    private final List<String> acceptedSchemes;
    /** The uids of the quarantined systems. The value is true if the system has left gracefully. */
    private final Map<Long, Boolean> quarantined = new HashMap<>();
    private final SendQueue outbound;
    private final DeliveryOrder order;
    /** The uid of the incarnation that last sent a message, keyed by address. */
    private final Map<SystemAddress, Long> peers = new HashMap<>();
    /** The systems with which this one has exchanged a message. */
    private final Set<RemoteSystem> associated = new LinkedHashSet<>();
    /** The number of system messages in flight, by receiver uid. */
    private final Map<Long, Integer> unacknowledged = new HashMap<>();
    private MessageDispatcher dispatcher;
    private long uid;
    private boolean leaving;
    private boolean closed;

    /** The cluster network, as one node sees it. */
    interface Wire {
        SystemAddress address();

        /** Returns the transport of the node that is running at an address, or null. */
        RemoteSystem at(SystemAddress other);

        /**
         * Sends a message to another node. It is lost if no process runs there.
         *
         * @param message the message to show in traces
         * @param arrives called with the receiver's transport when it arrives
         */
        void send(ActorPath to, Object message, Route route, Consumer<RemoteSystem> arrives);

        /**
         * Runs code if the message that was just sent to an address times out waiting for an actor system there. Does
         * nothing in a scenario, where the wire reports the missing peer instead.
         */
        void ifUnreachable(SystemAddress other, Runnable code);

        /** Runs code when the running handler returns or waits. */
        void later(Runnable code);

        /** Reports a message that cannot be serialized, or is too large. */
        void failed(Throwable cause);

        /** Reports that a message has been overtaken, which is a bug in Heddle unless the network may reorder. */
        void reordered(String description);
    }

    /**
     * A message that has not been serialized yet.
     *
     * @param sender null if there is none
     * @param number the position among all messages that this system has sent
     */
    private record Outgoing(Object message, ActorRef sender, RemoteActorRef recipient, long number) {}

    SimulatedTransport(ExtendedActorSystem system, RemoteActorRefProvider provider, Wire wire) {
        super(system, provider);
        this.wire = wire;
        own = Conversions.address(wire.address());
        settings = new RemotingSettings(system.settings().config());
        frameBytes = settings.frameBytes();
        queueSize = settings.queueSize();
        hasSeveralInboundLanes = settings.hasSeveralInboundLanes();
        acceptedSchemes = settings.acceptedSchemes();
        outbound = new SendQueue(wire::later);
        order = new DeliveryOrder(wire::reordered);
    }

    private static UniqueAddress unique(RemoteSystem system) {
        return new UniqueAddress(Conversions.address(system.address()), system.uid());
    }

    private static ActorPath rootOf(RemoteSystem system) {
        return RootActorPath.apply(Conversions.address(system.address()), "/");
    }

    @Override
    public SystemAddress address() {
        return wire.address();
    }

    @Override
    public long uid() {
        return uid;
    }

    @Override
    public boolean hasSeveralInboundLanes() {
        return hasSeveralInboundLanes;
    }

    @Override
    public void start() {
        dispatcher = new MessageDispatcher(system(), provider());
        uid = AddressUidExtension.get(system()).longAddressUid();
    }

    /**
     * Queues a message. As in Artery, it is serialized later, so it includes any change that its sender makes in the
     * meantime. Akka's own protocol messages never change, so they are serialized immediately if the queue is empty.
     */
    @Override
    public void send(Object message, ActorRef sender, RemoteActorRef recipient) {
        SystemAddress address = Conversions.shared(recipient.path().address());
        RemoteSystem to = wire.at(address);
        // Actor selections bypass the quarantine, because they may reach a new incarnation.
        boolean selection = message instanceof ActorSelectionMessage;
        Object content = contentOf(message);
        if (closed) {
            return;
        }
        boolean isQuarantined = to != null && !selection && quarantined.containsKey(to.uid());
        if (isQuarantined || isSuperfluous(message)) {
            return;
        }
        Route route = routeOf(message, recipient.path());
        SendQueue.OutboundStream stream = outbound.streamOf(address, route);
        Outgoing outgoing = new Outgoing(message, sender, recipient, order.nextNumber());
        if (outbound.isClear(stream) && Texts.isInternal(content)) {
            outbound.transmitOrAdd(stream, () -> transmit(outgoing, route));
            return;
        }
        // System messages have a buffer of their own.
        if (!(message instanceof SystemMessage) && stream.waiting() >= queueSize) {
            system().eventStream().publish(new Dropped(
                    message, "Due to overflow of send queue, size [" + queueSize + "]", sender, recipient));
            system().deadLetters().tell(content, sender);
            return;
        }
        outbound.add(stream, () -> transmit(outgoing, route));
    }

    /** Returns a message without its actor selection wrapper. */
    private static Object contentOf(Object message) {
        return message instanceof ActorSelectionMessage selection ? selection.msg() : message;
    }

    /** Serializes and sends a message. */
    private void transmit(Outgoing outgoing, Route route) {
        Object message = outgoing.message;
        Object content = contentOf(message);
        ActorRef sender = outgoing.sender;
        RemoteActorRef recipient = outgoing.recipient;
        SystemAddress address = Conversions.shared(recipient.path().address());
        Long peer = message instanceof SystemMessage ? peers.get(address) : null;
        if (peer != null) {
            int inFlight = unacknowledged.merge(peer, 1, Integer::sum);
            if (inFlight > settings.systemMessageBufferSize()) {
                quarantine(recipient.path().address(), Option.apply(peer), "System message delivery buffer overflow");
                return;
            }
        }
        try {
            String receiver = recipient.path().toSerializationFormat();
            String from = sender == null ? null : pathWithAddress(sender);
            StoredObject payload =
                    canShare(content, address) ? Payloads.reference(message) : serialized(outgoing, receiver, from);
            wire.send(recipient.path(), content, route, there -> {
                unacknowledged.computeIfPresent(peer, (any, count) -> count - 1);
                there.receive(this, new WireMessage(payload, receiver, from, route == Route.HEARTBEAT));
                order.check(outgoing.number, receiver, route);
            });
            if (!(message instanceof SystemMessage)) {
                // The dead letter actor replies to an Identify, so resolving the selection fails.
                wire.ifUnreachable(address,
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
     * Returns true for a periodic message of Akka's own that need not be serialized, because it is small and immutable,
     * and its receiver has the same classes. In an upgrade, the receiver may have other classes when it arrives.
     */
    private boolean canShare(Object content, SystemAddress receiver) {
        boolean isPeriodic = content instanceof HeartbeatMessage || content.getClass().getName().equals(GOSSIP_STATUS);
        return isPeriodic && content.getClass().getName().startsWith(OWN_PACKAGE)
                && Payloads.runningVersion() == AppVersion.ONLY && wire.at(receiver) instanceof SimulatedTransport;
    }

    private StoredObject serialized(Outgoing outgoing, String receiver, @Nullable String sender) {
        SerializedMessage serialized = MessageSerializer.serialize(system(), outgoing.message);
        String manifest = serialized.getMessageManifest().toStringUtf8();
        long limit = frameBytes.applyAsLong(outgoing.recipient.path());
        int headerBytes = FIXED_HEADER_BYTES + literalBytes(sender) + literalBytes(receiver) + literalBytes(manifest);
        if ((long) headerBytes + serialized.getMessage().size() > limit) {
            throw new OversizedPayloadException("a " + contentOf(outgoing.message).getClass().getSimpleName()
                    + " was dropped because, with its header, it exceeds the maximum-frame-size of " + limit
                    + " bytes");
        }
        return Payloads.written(serialized.getSerializerId(), manifest, serialized.getMessage().toByteArray());
    }

    /**
     * Returns the size of a string in Artery's header. Artery later compresses frequent strings, but a message must
     * also fit before that.
     */
    private static int literalBytes(@Nullable String literal) {
        return Short.BYTES + (literal == null ? 0 : literal.length());
    }

    /**
     * Returns the route of a message. The system messages for a remotely deployed actor stay in order, because they
     * must not overtake its creation.
     */
    private Route routeOf(Object message, ActorPath recipient) {
        if (!(message instanceof SystemMessage)) {
            return routeOfUserMessage(message, recipient);
        }
        boolean isForRemoteChild = recipient.toStringWithoutAddress().contains("/remote/");
        boolean inOrder = !settings.isArtery() || isForRemoteChild || awaitsEarlierMessages(message);
        return inOrder ? Route.RELIABLE : Route.CONTROL;
    }

    private static Route routeOfUserMessage(Object message, ActorPath recipient) {
        if (contentOf(message) instanceof HeartbeatMessage) {
            return Route.HEARTBEAT;
        }
        boolean selectsBelowUser = message instanceof ActorSelectionMessage selection
                && recipient instanceof RootActorPath
                && selection.elements().headOption().contains(new SelectChildName("user"));
        return selectsBelowUser ? Route.USER_SELECTION : Route.ORDINARY;
    }

    private boolean awaitsEarlierMessages(Object systemMessage) {
        return systemMessage instanceof DeathWatchNotification && settings.flushesBeforeDeathWatch();
    }

    /**
     * Returns the path under which other nodes reach an actor. Without the transport information, Akka omits the
     * address of a reference that has no cell, such as the sender of an ask or a stream stage.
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
    void beginTermination() {
        leaving = true;
    }

    @Override
    public void receive(RemoteSystem from, WireMessage message) {
        if (closed || dispatcher == null) {
            return;
        }
        if (quarantined.containsKey(from.uid())) {
            if (!message.heartbeat() && (!quarantined.get(from.uid()) || settings.propagatesHarmlessQuarantine())) {
                refuse(from);
            }
            return;
        }
        peers.put(from.address(), from.uid());
        associated.add(from);
        from.acceptedBy(this);
        Object content = Payloads.read(system(), message.content(), () -> "the message");
        InternalActorRef receiver = (InternalActorRef) provider().resolveActorRef(message.recipient());
        ActorRef by = message.sender() == null ? null : provider().resolveActorRef(message.sender());
        dispatcher.dispatch(InboundEnvelope$.MODULE$.apply(receiver, content, by, from.uid(), null));
    }

    @Override
    public void acceptedBy(RemoteSystem other) {
        associated.add(other);
    }

    /** Tells another node that this one has quarantined it. */
    private void refuse(RemoteSystem other) {
        wire.send(rootOf(other), "Quarantined", Route.ORDINARY,
                there -> there.quarantinedBy(this));
    }

    @Override
    public void quarantinedBy(RemoteSystem other) {
        system().eventStream().publish(new ThisActorSystemQuarantinedEvent(unique(this), unique(other)));
    }

    @Override
    public void quarantine(Address address, Option<Object> incarnation, String reason) {
        boolean harmless = false;
        quarantine(address, incarnation, reason, harmless);
    }

    /** Quarantines a node that has left gracefully. */
    void quarantineHarmlessly(Address address, Option<Object> incarnation, String reason) {
        boolean harmless = true;
        quarantine(address, incarnation, reason, harmless);
    }

    /**
     * Rejects all further messages from an incarnation. Ignores nodes that are unknown or have been replaced
     * by a new incarnation, as Artery does.
     *
     * @param harmless true if the node has left gracefully and need not be notified
     */
    private void quarantine(Address address, Option<Object> incarnation, String reason, boolean harmless) {
        if (!incarnation.isDefined() || !incarnation.get().equals(peers.get(Conversions.shared(address)))) {
            return;
        }
        long peerUid = (Long) incarnation.get();
        if (quarantined.containsKey(peerUid)) {
            return;
        }
        quarantined.put(peerUid, harmless);
        UniqueAddress node = new UniqueAddress(address, peerUid);
        if (harmless) {
            system().eventStream().publish(new GracefulShutdownQuarantinedEvent(node, reason));
            return;
        }
        system().eventStream().publish(new QuarantinedEvent(node));
        RemoteSystem other = wire.at(Conversions.shared(address));
        if (other != null && other.uid() == node.uid()) {
            refuse(other);
        }
    }

    /** Blocks the commands of the test mode. Without that mode, Artery accepts them, but they have no effect. */
    @Override
    public Future<Object> managementCommand(Object command) {
        if (settings.isTestMode()) {
            throw Carrier.refusal("used Artery's test mode, which the simulated transport does not support",
                    "use Artery's TCP transport; in a test, enable test-mode in all actor systems; in a scenario, use"
                            + " --real remoting");
        }
        return Future.successful(settings.isArtery());
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    @Override
    public Future<Done> shutdown() {
        outbound.flush();
        closed = true;
        // Cluster members learn of the shutdown through gossip.
        if (settings.isArtery() && !settings.isClustered()) {
            associated.stream().filter(other -> !other.isClosed()).forEach(this::announceEnd);
        }
        return Future.successful(Done.getInstance());
    }

    private void announceEnd(RemoteSystem other) {
        outbound.transmitOrAdd(outbound.streamOf(other.address(), Route.RELIABLE),
                () -> wire.send(rootOf(other), "ActorSystemTerminating", Route.RELIABLE, there -> there.ended(this)));
    }

    /** Quarantines a system that has announced its shutdown, once its last messages have had time to arrive. */
    @Override
    public void ended(RemoteSystem other) {
        if (!leaving) {
            peers.putIfAbsent(other.address(), other.uid());
            system().scheduler().scheduleOnce(settings.shutdownFlushTimeout(),
                    () -> quarantineHarmlessly(
                            Conversions.address(other.address()), Option.apply(other.uid()), "ActorSystem terminated"),
                    system().dispatcher());
        }
    }

    @Override
    public scala.collection.immutable.Set<Address> addresses() {
        return new scala.collection.immutable.Set.Set1<>(own);
    }

    @Override
    public Address defaultAddress() {
        return own;
    }

    @Override
    public Address localAddressForRemote(Address remote) {
        if (!acceptedSchemes.contains(remote.protocol())) {
            // Akka turns the exception into an empty actor reference, as it does for its own transports.
            throw new IllegalArgumentException("wrong protocol in " + remote + ", expected "
                    + String.join(" or ", acceptedSchemes));
        }
        return own;
    }

    @Override
    public LoggingAdapter log() {
        return NoLogging$.MODULE$;
    }

    /** Returns Artery's exception for an address that is in use. */
    static RuntimeException cannotBind(SystemAddress address) {
        return new RemoteTransportException("Failed to bind to " + address, new BindException());
    }
}
