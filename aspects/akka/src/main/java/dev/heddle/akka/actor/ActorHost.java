package dev.heddle.akka.actor;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorRefWithCell;
import akka.actor.ActorSystemImpl;
import akka.actor.Cell;
import akka.dispatch.Dispatcher;
import akka.dispatch.Envelope;
import dev.heddle.akka.internal.PersistenceMessages;
import dev.heddle.akka.runtime.StaticCounters;
import dev.heddle.akka.text.Texts;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.Response;
import dev.heddle.jvm.process.SimulatedJvm;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.SimulatedThread;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The link between one actor system under test and the engine. The subclasses decide which node an actor belongs to:
 * the nodes of a scenario either share one system, or each has its own.
 */
public abstract class ActorHost implements ScheduledMailbox.Nodes {
    /** The counters for code that runs outside any process, such as the scenario method. */
    private static final StaticCounters OUTSIDE = new StaticCounters();

    protected final Port port;
    private final StaticCounters counters = new StaticCounters();
    private final SimulatedJvm jvm;
    private final Texts texts;
    private final UnaryOperator<Object> snapshots = this::snapshot;
    private ActorSystemImpl system;

    /**
     * @param custom the scenario's function for rendering a message, or null
     * @param corruptions the scenario's function for generating variants of a message
     */
    @SuppressWarnings("this-escape") // The Texts object does not look up names until actors are running.
    protected ActorHost(SimulatedJvm jvm, Function<Object, String> custom, Function<Object, List<Object>> corruptions) {
        this.jvm = jvm;
        port = jvm.port();
        texts = new Texts(this::nameOf, custom, corruptions);
    }

    /** Returns the host whose code the calling thread is running, or null. */
    public static ActorHost current() {
        SimulatedThread thread = SimulatedThread.current();
        return thread == null ? null : (ActorHost) SimulatedProcess.of(thread).attachment();
    }

    /** Returns true if the calling thread is running a scenario, for which Heddle replaces loggers and plugins. */
    public static boolean runsScenario() {
        return current() != null && !current().runsTests();
    }

    /** Returns the running process's copies of Akka's static counters. */
    public static StaticCounters counters() {
        return current() == null ? OUTSIDE : current().counters;
    }

    /** Returns true for existing tests, which decide for themselves what counts as a failure. */
    public boolean runsTests() {
        return false;
    }

    /** Called before a message or a system message is enqueued. */
    protected void sends(Cell receiver, Object message) {}

    /**
     * Returns the identity of a new actor: its node, its name in schedules, and whether it belongs to the application.
     */
    protected abstract ActorIdentity identify(ActorCell cell);

    /**
     * Returns the name used in schedules for the path of an actor, an ask or a client.
     *
     * @param address the part of the URI before the path, such as {@code akka://shop@n1:2551}, or an empty string
     */
    public abstract String nameOf(String address, String path);

    /** Converts a message to the reply that a client receives; see {@link Reply#error}. */
    protected abstract Reply reply(Object message, boolean error);

    /** Called before Akka enqueues a message. Returns true if the message goes to the network instead, or is lost. */
    protected boolean tryDivert(ScheduledMailbox receiver, Envelope envelope) {
        return false;
    }

    @Override
    public boolean tryContainFatalError(Node node) {
        return false;
    }

    /** Returns true while a node is stopping. Failures of Akka's own actors are then expected, and not reported. */
    public boolean isStopping() {
        return false;
    }

    @Override
    public final SimulatedJvm jvm() {
        return jvm;
    }

    public final Texts texts() {
        return texts;
    }

    /** Returns the latest actor system, or null until one has started. */
    public final ActorSystemImpl system() {
        return system;
    }

    protected final void system(ActorSystemImpl started) {
        system = started;
    }

    /** Returns the engine's view of an actor's mailbox. */
    public ScheduledMailbox mailbox(ActorCell cell) {
        ControlledCell controlled = (ControlledCell) cell;
        if (controlled.scheduledMailbox() == null) {
            ActorIdentity actor = identify(cell);
            controlled.scheduledMailbox(new ScheduledMailbox(actor, this));
            if (jvm.heap().isInspected() && actor.endpoint() != null) {
                jvm.heap().add(new InspectedCell(cell, actor.endpoint(), actor.endpoint().node().incarnation()));
            }
        }
        return controlled.scheduledMailbox();
    }

    /**
     * Records a message before Akka enqueues it. Returns false if Akka must not enqueue the message, because it was
     * diverted or overtakes the mailbox.
     */
    final boolean admit(ActorCell cell, Envelope envelope, Activity sender) {
        ScheduledMailbox receiver = mailbox(cell);
        sends(cell, envelope.message());
        Endpoint from = SimulatedThread.currentOwner();
        Endpoint to = receiver.actor().endpoint();
        if (to == null && from != null) {
            to = port.endpoint(from.node(), from.node().name() + "/" + nameOf("", pathOf(cell)));
        }
        Pending arrived = to == null ? null : sender.takeArriving(to.node());
        if (arrived == null) {
            boolean diverted = tryDivert(receiver, envelope);
            if (diverted) {
                return false;
            }
        }
        boolean isScheduledByEngine = to != null && to.node().up() && cell.dispatcher() instanceof Dispatcher;
        if (!isScheduledByEngine) {
            return true;
        }
        if (arrived == null) {
            expectLocal(receiver, envelope, from == null ? to : from, to);
            return true;
        }
        boolean overtook = receiver.tryOvertake(envelope, arrived);
        if (!overtook) {
            receiver.expect(envelope, arrived);
        }
        return !overtook;
    }

    /** Records a message within a node. */
    private void expectLocal(ScheduledMailbox receiver, Envelope envelope, Endpoint from, Endpoint to) {
        // The simulated journal replays all events in one step, so these messages get no steps of their own.
        if (!runsTests() && PersistenceMessages.isRecoveryMessage(envelope.message())) {
            return;
        }
        boolean internal = !receiver.actor().isApplication();
        boolean checksChanges = !runsTests();
        AkkaMessage message = AkkaMessage.local(from, to, envelope, texts, internal);
        message.captureSnapshot(snapshots, checksChanges);
        receiver.expect(envelope, message);
    }

    /** Returns a snapshot for rendering a message, or null if only its class is shown. */
    protected Object snapshot(Object message) {
        return texts.state(message);
    }

    /** Returns an actor's path, such as {@code /user/shop/cart}. */
    public static String pathOf(Cell cell) {
        return cell.self().path().toStringWithoutAddress();
    }

    /** Returns the cell of a local actor that has started, or null. */
    public static ActorCell cellOf(ActorRef actor) {
        return actor instanceof ActorRefWithCell ref && ref.underlying() instanceof ActorCell cell ? cell : null;
    }

    /** Reports a reply to a client's operation. */
    final void respond(Endpoint client, int operation, Object message) {
        Endpoint from = SimulatedThread.currentOwner();
        if (from != null) {
            Activity.current().replied(client);
            Reply reply = reply(message, ErrorReplies.isError(message));
            port.respond(
                    new Response(from, client, operation, ErrorReplies.isRefusal(message) ? reply.asRefusal() : reply));
        }
    }
}
