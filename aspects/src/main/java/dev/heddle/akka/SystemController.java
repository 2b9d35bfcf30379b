package dev.heddle.akka;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorRefWithCell;
import akka.actor.ActorSystem;
import akka.actor.Terminated;
import akka.dispatch.Envelope;
import akka.dispatch.Mailbox;
import akka.dispatch.TaskInvocation;
import akka.dispatch.sysmsg.SystemMessage;
import akka.dispatch.sysmsg.Unwatch;
import akka.dispatch.sysmsg.Watch;
import dev.heddle.akka.jdk.Current;
import dev.heddle.akka.jdk.JdkController;
import dev.heddle.akka.persistence.Database;
import dev.heddle.akka.persistence.PersistenceMessages;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.world.Endpoint;
import dev.heddle.harness.world.Node;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.Response;
import java.util.function.Supplier;

/**
 * The controller of one actor system. It runs the work of the system's dispatchers on the engine's thread, one step at
 * a time.
 *
 * <p>Messages to the actors of a node go to the engine. Messages between Akka's own actors, and system messages, run
 * at once, in order, from one queue.
 */
public final class SystemController {
    private final Port port;
    private final ClassLoader loader;
    private final NodeRegistry registry;
    private final Texts texts;
    private final RunQueue queue = new RunQueue(this);
    private final JdkController jdk = new JdkCalls(this, queue);
    private Thread thread = Thread.currentThread();
    private Current current = Current.ofEngine();
    private final Infrastructure infrastructure;
    private final Naming naming = new Naming(this);
    private final PendingAsks asks = new PendingAsks(this);
    private final ForeignThreads foreign;
    private final VirtualScheduler scheduler = new VirtualScheduler(this);
    private final ServiceCalls services = new ServiceCalls(this);
    private final DatabaseCalls database;
    private final FailureReports failures = new FailureReports(this);
    private ActorSystem system;
    private CellState running;
    private boolean handedOver;
    private Node direct;
    private boolean stopping;
    private int epoch;

    /** @param stored the database, which several actor systems may share */
    SystemController(Port port, NodeRegistry registry, Database stored, ClassLoader loader) {
        this.loader = loader;
        this.port = port;
        this.registry = registry;
        registry.controller(this);
        infrastructure = new Infrastructure(registry.sharesSystem());
        database = new DatabaseCalls(this, stored);
        texts = new Texts(registry);
        foreign = new ForeignThreads(thread);
    }

    // ---- steps: each begins with a call of the engine and ends when the call returns ----

    /** Delivers a message to an actor, and runs until Akka has no work of its own left. */
    void deliver(ActorCell cell, Envelope envelope) {
        JdkController outside = enter();
        handedOver = true;
        try {
            Mailbox mailbox = cell.mailbox();
            mailbox.enqueue(cell.self(), envelope);
            if (mailbox.canBeScheduledForExecution(true, false) && mailbox.setAsScheduled()) {
                queue.run(mailbox);
            }
            queue.drain();
        } finally {
            finish(outside);
        }
    }

    /** Runs a body as one step. */
    void runStep(Runnable body) {
        JdkController outside = enter();
        database.handlerBegins();
        try {
            queue.run(body);
            queue.drain();
        } finally {
            finish(outside);
        }
    }

    /** Runs start-up code as one step and returns its result. Exceptions propagate to the caller. */
    <T> T call(Supplier<T> body) {
        JdkController outside = enter();
        try {
            T result = body.get();
            queue.drain();
            return result;
        } finally {
            finish(outside);
        }
    }

    /** Runs a timer's body. The first message that it sends within the node is delivered in the same step. */
    void fire(Node node, Runnable body) {
        direct = node;
        try {
            runStep(body);
        } finally {
            direct = null;
        }
    }

    /** Delivers a message to an actor of a node within the running step, unless the actor is Akka's own. */
    void deliverAtOnce(Node node, Object receiver, Runnable delivery) {
        boolean application = receiver instanceof ActorRefWithCell ref
                && ref.underlying() instanceof ActorCell cell && state(cell).slot != null;
        direct = application ? node : null;
        delivery.run();
        direct = null;
    }

    /** Runs a step that stops a node. Nothing that the node does in this step has an effect. */
    void stopStep(Runnable body) {
        stopping = true;
        try {
            runStep(body);
        } finally {
            stopping = false;
        }
    }

    /** Begins a step on the calling thread. Returns the thread's previous controller, or null. */
    private JdkController enter() {
        if (Thread.currentThread() != thread) {
            moveHere();
        }
        JdkController outside = current.get();
        current.set(jdk);
        return outside;
    }

    /** Moves the execution to the calling thread, because a handler sleeps in another thread. */
    private void moveHere() {
        thread = Thread.currentThread();
        current = Current.ofEngine();
        foreign.own(thread);
    }

    /** Saves the state of the running code while that code waits and other code runs in other threads. */
    <T> T whileOthersRun(Supplier<T> wait) {
        CellState actor = running;
        Node firing = direct;
        DatabaseCalls.Handler handler = database.handler();
        queue.drain();
        running = null;
        direct = null;
        try {
            return wait.get();
        } finally {
            moveHere();
            running = actor;
            direct = firing;
            database.handler(handler);
        }
    }

    private void finish(JdkController outside) {
        current.set(outside);
        handedOver = false;
        foreign.report(port);
    }

    // ---- calls from dispatchers ----

    /** Returns true if the engine delivers the message; otherwise Akka does. */
    boolean takes(ActorCell cell, Envelope envelope) {
        if (isForeign()) {
            foreign.caught("sent " + envelope.message().getClass().getName() + " to " + cell.self().path());
            return true;
        }
        CellState receiver = state(cell);
        if (receiver.slot == null || PersistenceMessages.isRecoveryMessage(envelope.message())) {
            return false;
        }
        Node node = receiver.slot.node();
        if (direct == node) {
            direct = null;
            handedOver = true;
            return false;
        }
        Endpoint from = sender(envelope, receiver);
        if (node.up() || from.node() != node) {
            port.send(new AkkaMessage(from, receiver, envelope, texts));
        }
        return true;
    }

    /** Redirects a watch on a crashed actor to the node's current actor. */
    boolean redirects(ActorCell cell, SystemMessage message) {
        if (!(message instanceof Watch || message instanceof Unwatch) || !cell.isTerminated()) {
            return false;
        }
        CellState old = state(cell);
        CellState present = old.top() ? old.slot.top() : null;
        if (present == null || present == old || present.cell.isTerminated()) {
            return false;
        }
        present.cell.sendSystemMessage(message);
        return true;
    }

    /** Queues a mailbox that has work to do. */
    boolean enqueue(Mailbox mailbox, boolean hasMessage, boolean hasSystemMessage) {
        if (!mailbox.canBeScheduledForExecution(hasMessage, hasSystemMessage)) {
            return false;
        }
        if (isForeign()) {
            foreign.caught("scheduled " + mailbox.actor().self().path());
            return false;
        }
        if (!mailbox.setAsScheduled()) {
            return false;
        }
        queue.add(mailbox);
        return true;
    }

    /** Queues a task. A node's task becomes an event; Akka's own task runs within the step. */
    void execute(TaskInvocation invocation, boolean internal) {
        if (isForeign()) {
            foreign.caught("executed " + invocation.runnable().getClass().getName() + " on a dispatcher");
            return;
        }
        Endpoint owner = internal ? null : owner();
        if (owner == null) {
            queue.add(invocation);
        } else {
            port.submit(new AkkaTask(this, owner, AkkaTask.body(invocation)));
        }
    }

    /** Sends a message to a receiver that is not an actor: a node's address or an ask. */
    void send(Receiver receiver, Object message, ActorRef sender) {
        Envelope envelope = Envelope.apply(message, sender, system);
        if (isForeign()) {
            foreign.caught("sent " + message.getClass().getName() + " to " + receiver.endpoint().name());
            return;
        }
        Endpoint from = sender(envelope, receiver);
        Node node = receiver.endpoint().node();
        if (node.up() || from.node() != node) {
            port.send(new AkkaMessage(from, receiver, envelope, texts));
        }
    }

    /** Reports an answer to a client's operation. */
    void respond(Endpoint client, int operation, Object message) {
        if (isForeign()) {
            foreign.caught("answered " + client.name());
            return;
        }
        Endpoint from = owner();
        if (from != null) {
            database.answered(client);
            port.respond(new Response(from, client, operation, registry.response(message)));
        }
    }

    // ---- calls from actor cells ----

    /** Called before an actor handles a message. A message that the engine did not deliver comes from a stash. */
    void begins(CellState actor) {
        if (!actor.entered() && actor.slot != null) {
            if (handedOver) {
                handedOver = false;
            } else {
                port.countDelivery();
            }
        }
        actor.enter();
        database.handlerBegins();
    }

    /** Called before a message reaches the actor's own code. */
    void receives(CellState actor) {
        if (actor.slot != null) {
            port.enters();
        }
    }

    /** Returns the adapter's state of an actor. */
    CellState state(ActorCell cell) {
        ControlledCell controlled = (ControlledCell) cell;
        CellState state = controlled.cellState();
        if (state == null || state.epoch < epoch) {
            state = registry.identify(cell);
            controlled.cellState(state);
        }
        return state;
    }

    /**
     * Returns the address of the running actor, or of the owner of the running timer or task; null for Akka's own
     * work.
     */
    Endpoint owner() {
        if (infrastructure.active()) {
            return null;
        }
        CellState actor = running;
        if (actor == null) {
            return port.running();
        }
        return actor.slot == null ? registry.ownerOfInternalWork() : actor.endpoint();
    }

    /**
     * Returns true while a system actor of a cluster node runs. Such actors answer within the step, so the node's code
     * may block on them.
     */
    boolean isNodesOwnAkka() {
        return !registry.sharesSystem() && running != null && running.slot == null;
    }

    /** Returns the node whose code is running, or null. */
    NodeSlot slot() {
        Endpoint owner = owner();
        return owner == null || owner.node() == null ? null : registry.slot(owner.node());
    }

    /**
     * Returns the real sender of a message: the running actor, whatever the envelope says. A {@code Terminated}
     * message comes from the dead actor.
     */
    private Endpoint sender(Envelope envelope, Receiver receiver) {
        Endpoint sender =
                envelope.message() instanceof Terminated terminated ? endpointOf(terminated.actor()) : owner();
        return sender == null ? receiver.endpoint() : sender;
    }

    private Endpoint endpointOf(ActorRef ref) {
        if (ref instanceof ActorRefWithCell withCell && withCell.underlying() instanceof ActorCell cell) {
            return state(cell).endpoint();
        }
        return ref instanceof NodeRef nodeRef ? nodeRef.slot().endpoint() : owner();
    }

    /** Returns true on a thread that does not belong to this system. */
    boolean isForeign() {
        return Thread.currentThread() != thread;
    }

    ForeignThreads foreign() {
        return foreign;
    }

    // ---- state ----

    /** Clears the state of the last execution. */
    void reset() {
        queue.clear();
        running = null;
        direct = null;
        services.reset();
        database.reset();
        epoch++;
    }

    /** Returns true while a node is being stopped, when uncontrolled behavior of its code is ignored. */
    boolean stopping() {
        return stopping;
    }

    int epoch() {
        return epoch;
    }

    CellState running() {
        return running;
    }

    void running(CellState actor) {
        running = actor;
    }

    Port port() {
        return port;
    }

    ClassLoader loader() {
        return loader;
    }

    Texts texts() {
        return texts;
    }

    Infrastructure infrastructure() {
        return infrastructure;
    }

    ServiceCalls services() {
        return services;
    }

    FailureReports failures() {
        return failures;
    }

    DatabaseCalls database() {
        return database;
    }

    Naming naming() {
        return naming;
    }

    PendingAsks asks() {
        return asks;
    }

    NodeRegistry registry() {
        return registry;
    }

    VirtualScheduler scheduler() {
        return scheduler;
    }

    ActorSystem system() {
        return system;
    }

    void system(ActorSystem created) {
        system = created;
    }
}
