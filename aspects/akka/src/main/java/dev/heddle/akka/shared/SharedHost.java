package dev.heddle.akka.shared;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorSystemImpl;
import akka.actor.InternalActorRef;
import akka.actor.Terminated;
import akka.dispatch.Envelope;
import akka.dispatch.sysmsg.SystemMessage;
import akka.dispatch.sysmsg.Unwatch;
import akka.dispatch.sysmsg.Watch;
import dev.heddle.akka.actor.ActorHost;
import dev.heddle.akka.actor.ActorIdentity;
import dev.heddle.akka.actor.AkkaMessage;
import dev.heddle.akka.actor.ClientRef;
import dev.heddle.akka.actor.ControlledCell;
import dev.heddle.akka.actor.Receiver;
import dev.heddle.akka.actor.ScheduledMailbox;
import dev.heddle.akka.persistence.DatabaseAdvice;
import dev.heddle.akka.persistence.DatabaseCalls;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.jvm.process.SimulatedJvm;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.system.command.ClientCommands;
import dev.heddle.system.definition.Definition;
import dev.heddle.system.journal.Database;
import dev.heddle.system.service.ServiceCalls;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The host of an actor system that all nodes share. Each node is a top-level actor with its descendants.
 *
 * <p>Akka's own actors belong to no node. They handle a node's messages as steps of that node, and everything else
 * immediately, in the {@linkplain SimulatedJvm#background background}. A reused system therefore behaves like a new
 * one.
 */
final class SharedHost extends ActorHost implements DatabaseAdvice.Host {
    private static final String USER = "/user/";
    private static final String TEMP = "/temp/";
    /** The event stream actor, which Akka Typed starts on first use. It keeps no state between executions. */
    private static final String EVENT_STREAM = "/system/eventstream";

    final PendingAsks asks = new PendingAsks();
    private final ClientCommands commands;
    private final ServiceCalls services;
    private final DatabaseCalls database = new DatabaseCalls(this, new Database());
    private final Map<String, NodeSlot> byName = new HashMap<>();
    private final List<NodeSlot> slots = new ArrayList<>();
    /** The actors that nodes have created outside of their own actors, by path. */
    private final Map<String, Adopted> adopted = new LinkedHashMap<>();
    private final List<ScheduledMailbox> mailboxes = new ArrayList<>();
    private int nextUid;
    private boolean stopping;
    private boolean touched;

    private record Adopted(NodeSlot creator, InternalActorRef actor) {}

    SharedHost(SimulatedJvm jvm, Definition definition, List<Node> nodes, ServiceCalls services) {
        super(jvm, definition.spec.messageText, definition.spec.corruptions);
        this.services = services;
        commands = definition.clientCommands();
        for (Node node : nodes) {
            slots.add(new NodeSlot(node));
            byName.put(node.name(), slot(node));
        }
        jvm.background().attach(this);
    }

    void started(ActorSystemImpl started) {
        system(started);
    }

    NodeSlot slot(Node node) {
        return slots.get(node.index());
    }

    /** Returns the node whose code is running, or null. */
    NodeSlot running() {
        return SimulatedThread.currentOwner() == null ? null : slot(SimulatedThread.currentOwner().node());
    }

    @Override
    public SimulatedProcess process(Node node) {
        return slot(node).process;
    }

    @Override
    public DatabaseCalls database() {
        return database;
    }

    ServiceCalls services() {
        return services;
    }

    @Override
    protected Reply reply(Object message, boolean error) {
        return commands.reply(message, error);
    }

    // ---- actors and their nodes ----

    @Override
    public ScheduledMailbox mailbox(ActorCell cell) {
        boolean isNew = ((ControlledCell) cell).scheduledMailbox() == null;
        ScheduledMailbox mailbox = super.mailbox(cell);
        if (isNew) {
            mailboxes.add(mailbox);
        }
        return mailbox;
    }

    @Override
    protected ActorIdentity identify(ActorCell cell) {
        String path = pathOf(cell);
        NodeSlot slot = owner(path);
        if (slot == null) {
            touched |= system() != null && !path.equals(EVENT_STREAM);
            return new ActorIdentity(cell, null, false);
        }
        boolean stream = cell.props().actorClass().getName().startsWith("akka.stream.");
        // Streams advance counters in the actor system, so it cannot be reused.
        touched |= stream;
        ActorIdentity actor =
                new ActorIdentity(cell, port.endpoint(slot.node, nameOf("", path)), path.startsWith(USER) && !stream);
        if (actor.isTop() && !cell.isTerminated()) {
            slot.top = actor;
        }
        return actor;
    }

    /** Returns the application's running actors on a node. */
    Stream<ActorIdentity> actors(Node node) {
        mailboxes.removeIf(mailbox -> mailbox.actor().cell().isTerminated());
        return mailboxes.stream().map(ScheduledMailbox::actor).filter(
                actor -> actor.isApplication() && actor.endpoint().node() == node && actor.cell().actor() != null);
    }

    /** Returns the node of the actor at a path, or null. */
    private NodeSlot owner(String path) {
        String ancestor = adoptedAncestor(path);
        if (ancestor != null) {
            return adopted.get(ancestor).creator;
        }
        return path.startsWith(USER) ? byName.get(Event.nodeOf(path.substring(USER.length()))) : null;
    }

    /** Returns the path of the adopted actor that is at or above a path, or null. */
    private String adoptedAncestor(String path) {
        for (String above = path; !adopted.isEmpty() && !above.isEmpty();
                above = above.substring(0, above.lastIndexOf('/'))) {
            if (adopted.containsKey(above)) {
                return above;
            }
        }
        return null;
    }

    /** Assigns a new actor to the running node if its parent belongs to no node, as with the actors of a stream. */
    void adopt(ActorRef created) {
        String path = created.path().toStringWithoutAddress();
        if (running() != null && owner(path) == null) {
            adopted.put(path, new Adopted(running(), (InternalActorRef) created));
        }
    }

    @Override
    public String nameOf(String address, String path) {
        String ancestor = adoptedAncestor(path);
        if (ancestor != null) {
            return adopted.get(ancestor).creator.node.name() + "/~" + path.substring(ancestor.lastIndexOf('/') + 1);
        } else if (path.startsWith(USER)) {
            return (owner(path) == null ? "~" : "") + path.substring(USER.length());
        } else if (path.startsWith(TEMP) && path.contains(PendingAsks.MARK)) {
            return path.substring(TEMP.length(), path.indexOf(PendingAsks.MARK)) + PendingAsks.ASKER;
        }
        return path.startsWith(ClientRef.PATH) ? path.substring(ClientRef.PATH.length()) : path.substring(1);
    }

    /** Sets the uid of the next actor, which is a node's top-level actor. */
    void reserveUid(int uid) {
        nextUid = uid;
    }

    /** Returns and clears the reserved uid. Returns Akka's undefined uid, which is 0, if none is reserved. */
    int takeNextUid() {
        int uid = nextUid;
        nextUid = 0;
        return uid;
    }

    // ---- messages between nodes ----

    /** Puts a message for another node into the buffer. It may be for an actor, a node's address or an ask. */
    void sendRemote(Endpoint from, Receiver to, Envelope envelope) {
        port.send(AkkaMessage.remote(from, to, envelope, texts()));
    }

    @Override
    protected boolean tryDivert(ScheduledMailbox receiver, Envelope envelope) {
        Endpoint to = receiver.actor().endpoint();
        Endpoint from = to == null ? null : sender(envelope);
        if (from != null && from.node() != to.node()) {
            sendRemote(from, slot(to.node()).receiver(receiver.actor()), envelope);
            return true;
        }
        return to != null && !to.node().up();
    }

    /**
     * Returns the real sender of a message: the running actor, whatever the envelope says. A {@code Terminated}
     * message comes from the dead actor, after that actor's last message.
     */
    private Endpoint sender(Envelope envelope) {
        if (!(envelope.message() instanceof Terminated terminated)) {
            return SimulatedThread.currentOwner();
        }
        Endpoint dead = endpointOf(terminated.actor());
        return dead == null ? SimulatedThread.currentOwner() : dead;
    }

    /** Returns the endpoint of an actor or, for a reference without a cell, that of its node; or null. */
    private Endpoint endpointOf(ActorRef actor) {
        ActorCell cell = cellOf(actor);
        NodeSlot slot = owner(actor.path().toStringWithoutAddress());
        if (cell != null) {
            return mailbox(cell).actor().endpoint();
        }
        return slot == null ? null : slot.node.endpoint();
    }

    /** Redirects a watch on a crashed actor to the node's current actor. Returns false for other system messages. */
    boolean tryRedirect(ActorCell cell, SystemMessage message) {
        if (!(message instanceof Watch || message instanceof Unwatch) || !cell.isTerminated()) {
            return false;
        }
        ActorIdentity old = mailbox(cell).actor();
        ActorIdentity present = old.isTop() ? slot(old.endpoint().node()).top : null;
        if (present == null || present == old || present.cell().isTerminated()) {
            return false;
        }
        present.cell().sendSystemMessage(message);
        return true;
    }

    // ---- crashes ----

    /** Stops all actors of a node that is down. Their remaining actions have no effect. */
    void crashed(NodeSlot slot) {
        whileStopping(() -> {
            mailboxes.removeIf(mailbox -> mailbox.actor().cell().isTerminated());
            List.copyOf(mailboxes).forEach(ScheduledMailbox::changed);
            stopActors(slot);
        });
        database.crashed(slot.node);
        slot.top = null;
    }

    boolean isOnCrashedNode(ActorCell cell) {
        Endpoint endpoint = mailbox(cell).actor().endpoint();
        return endpoint != null && !endpoint.node().up();
    }

    private void whileStopping(Runnable work) {
        stopping = true;
        try {
            jvm().background().run(null, work);
        } finally {
            stopping = false;
        }
    }

    @Override
    public boolean isStopping() {
        return stopping;
    }

    private void stopActors(NodeSlot slot) {
        for (Adopted created : adopted.values()) {
            if (created.creator == slot) {
                created.actor.stop();
            }
        }
        if (slot.top != null) {
            slot.top.cell().self().stop();
        }
    }

    /** Stops all actors of the node that a top-level actor belongs to. Returns false if there is no such node. */
    boolean stopNodeOf(ActorRef topLevel) {
        NodeSlot slot = owner(topLevel.path().toStringWithoutAddress());
        if (slot != null) {
            stopActors(slot);
        }
        return slot != null;
    }

    /** Stops only the actors of the node, because the other nodes still need the actor system. */
    @Override
    public boolean tryContainFatalError(Node node) {
        stopActors(slot(node));
        return true;
    }

    /** Records that the execution leaves state in the system, such as an extension. */
    void touched() {
        touched |= system() != null;
    }

    /**
     * Clears the state of the last execution. Returns false if the actor system has kept state and cannot be reused.
     */
    boolean reset() {
        whileStopping(asks::abandon);
        slots.forEach(NodeSlot::reset);
        adopted.clear();
        database.reset();
        return !touched && !system().guardian().underlying().getChildren().iterator().hasNext();
    }
}
