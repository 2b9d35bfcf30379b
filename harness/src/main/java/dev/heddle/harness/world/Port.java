package dev.heddle.harness.world;

import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.DataRace;
import dev.heddle.harness.invariant.Deadlock;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.LostMessage;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.invariant.UnreadableException;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.harness.support.random.NodeRandom;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.call.CallLog;
import dev.heddle.harness.world.delivery.Contacts;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Endpoints;
import dev.heddle.harness.world.delivery.FailureTracker;
import dev.heddle.harness.world.delivery.FaultMarks;
import dev.heddle.harness.world.delivery.Harm;
import dev.heddle.harness.world.delivery.Impairments;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.PendingEvents;
import dev.heddle.harness.world.delivery.Response;
import dev.heddle.harness.world.delivery.SimulatedTime;
import dev.heddle.harness.world.delivery.SlowPeers;
import dev.heddle.harness.world.delivery.StepContext;
import dev.heddle.harness.world.delivery.Task;
import dev.heddle.harness.world.delivery.Timer;
import dev.heddle.harness.world.delivery.Timers;
import dev.heddle.harness.world.disk.ProcessEnded;
import dev.heddle.harness.world.error.InjectedException;
import dev.heddle.harness.world.error.StartFailure;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.harness.world.load.Backlogs;
import dev.heddle.harness.world.log.ApplicationLog;
import dev.heddle.harness.world.log.Note;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The interface through which the adapter for the system under test reports events and reads the clock and random
 * numbers. Ignores events from nodes that are down.
 */
public final class Port {
    private static final int MAX_DELIVERIES_PER_STEP = 10_000;

    private final Endpoints endpoints;
    private final PendingEvents pendingEvents;
    private final ClientHistory clients;
    private final FailureTracker failures;
    private final List<Node> nodes;
    private final FaultMarks marks;
    private final Contacts contacts;
    private final Excuses excuses;
    private final StepContext context;
    private final ApplicationLog log;
    private final CallLog calls;
    private final Backlogs backlogs;
    private final BooleanSupplier recovering;
    private final SortedSet<Remark> remarks = new TreeSet<>();
    private final Set<Replacement> turnedOff = EnumSet.noneOf(Replacement.class);
    final SortedMap<String, String> servers = new TreeMap<>();

    Port(World world, Endpoints endpoints) {
        this.endpoints = endpoints;
        nodes = world.nodes();
        pendingEvents = world.pendingEvents;
        clients = world.clients;
        failures = world.failures;
        marks = world.marks;
        contacts = world.contacts;
        excuses = world.excuses;
        context = world.context;
        log = world.log();
        backlogs = new Backlogs(context);
        recovering = () -> world.cluster().isInRecoveryPhase();
        calls = new CallLog(context, pendingEvents.history(), pendingEvents.time().isSimulated());
    }

    /**
     * Returns the endpoint of an actor.
     *
     * @param name the node's name, or the path of an actor below it, such as {@code n1/worker}
     */
    public Endpoint endpoint(Node node, String name) {
        return endpoints.getOrAdd(name, node);
    }

    /** Returns the endpoint of the actor whose code is running, or null for infrastructure. */
    public @Nullable Endpoint running() {
        return context.running();
    }

    /** Reports a sent message. Messages from a node that is down are lost. */
    public void send(Message message) {
        if (message.isSent()) {
            pendingEvents.add(message);
        }
    }

    public CallLog calls() {
        return calls;
    }

    public Impairments impairments() {
        return pendingEvents.network().impairments();
    }

    public SlowPeers slowPeers() {
        return pendingEvents.network().slowPeers();
    }

    public Backlogs backlogs() {
        return backlogs;
    }

    /** Reports an armed timer. */
    public void arm(Timer timer) {
        if (timer.owner().requireNode().up()) {
            pendingEvents.add(timer);
        }
    }

    /** Reports a task that an executor will run after a delay, unless the task is no longer pending by then. */
    public void delayedTask(Node node, long delayNanos, BooleanSupplier isPending) {
        Endpoint owner = Objects.requireNonNull(node.endpoint());
        pendingEvents.timers().addDelayed(
                new Timers.DelayedTask(owner, delayNanos, nowNanos() + delayNanos, isPending), nowNanos());
    }

    /** Cancels a timer. Returns false if it has already fired, expired or been cancelled. */
    public boolean cancel(Timer timer) {
        if (!timer.armed()) {
            return false;
        }
        pendingEvents.timers().remove(timer);
        return true;
    }

    /** Reports a task that can run now. */
    public void submit(Task task) {
        ready(task, task.turn());
    }

    /** Reports that a new message, or an arriving message or timer, is waiting in a mailbox. */
    public void queue(Pending pending) {
        if (pending.receiver().requireNode().up()) {
            pendingEvents.queue(pending);
        }
    }

    /**
     * Reports that a message, timer or task can be handled next: it is at the head of its mailbox, and a thread is
     * free.
     *
     * @param turn the code that handles the message, timer or task when the engine chooses it
     */
    public void ready(Pending pending, Runnable turn) {
        if (pending.receiver().requireNode().up()) {
            pendingEvents.ready(pending, turn);
        }
    }

    /** Reports that a message, timer or task is no longer ready, because something else has moved ahead of it. */
    public void withdraw(Pending pending) {
        pendingEvents.withdraw(pending);
    }

    /** Reports that a queued message, timer or task was removed without being handled. */
    public void discard(Pending pending) {
        pendingEvents.discard(pending);
    }

    /** Returns the message, timer or task that the running code is handling, or null. */
    public @Nullable Pending handled() {
        return context.handled();
    }

    /**
     * Reports that suspended code resumes. The event that the code handles is the cause of everything that is created
     * in this step.
     */
    public void continues(Endpoint owner, Pending handled) {
        context.begin(owner, handled);
        context.runsApplication();
    }

    /** Returns the {@linkplain Pending#serial serial number} that the next message, timer or task will get. */
    public long nextSerial() {
        return pendingEvents.nextSerial();
    }

    /** Returns true if the network neither reorders nor duplicates the messages between two endpoints. */
    public boolean keepsOrder() {
        return pendingEvents.network().keepsOrder();
    }

    /** Returns true if messages have latencies and timers fire when they are due. */
    public boolean isTimeSimulated() {
        return pendingEvents.time() instanceof SimulatedTime;
    }

    /** Reports threads that will wait forever. */
    public void deadlocked(Deadlock deadlock) {
        failures.deadlocked(deadlock);
    }

    /** Reports a data race that counts as a failure. */
    public void raced(DataRace race) {
        failures.raced(race);
    }

    /**
     * Reports behavior that a correct program might show. The execution goes on. The user accepts the question by the
     * violation's signature, so its kind must tell it from other questions, and from each failure.
     */
    public void question(Violation violation) {
        failures.found(new Finding(violation, Finding.Weight.QUESTION, ""));
    }

    /** Reports a failure that is known only once the execution is over. */
    public void violated(Violation violation) {
        failures.found(new Finding(violation, Finding.Weight.FAILURE, ""));
    }

    /** Returns the {@linkplain #question questions} and the other findings of this execution, in order. */
    public List<Finding> findings() {
        return failures.findings();
    }

    /** Lets the real part run in all executions. Must be called before the first one. */
    public void turnOff(Replacement replacement) {
        turnedOff.add(replacement);
    }

    /** Returns false if the real part must run. The user of a replacement records {@link Remark#ofUsed}. */
    public boolean replaces(Replacement replacement) {
        return !turnedOff.contains(replacement);
    }

    /** Records a remark for the search summary. */
    public void remark(Remark remark) {
        remarks.add(remark);
    }

    /** Returns the remarks since the last call, including those about system startup. */
    public SortedSet<Remark> takeRemarks() {
        SortedSet<Remark> taken = new TreeSet<>(remarks);
        remarks.clear();
        return taken;
    }

    /** Reports that a node has finished handling a client's command. Not needed if the node replies. */
    public void handledCommand(Node node, int operation) {
        if (node != null && node.up() && operation != Response.NO_OPERATION) {
            clients.handled.set(operation);
        }
    }

    /** Reports that a client's command has to wait, because its receiver has not started yet. */
    public void commandWaits(int operation) {
        if (operation != Response.NO_OPERATION) {
            clients.waited.set(operation);
        }
    }

    public boolean hasWaited(int operation) {
        return clients.waited.get(operation);
    }

    public boolean wasHandled(int operation) {
        return clients.handled.get(operation);
    }

    /** Returns the simulated time at which an operation began. */
    public long beginNanos(int operation) {
        return clients.origin(operation).time().nanos();
    }

    /** Reports that a session has checked the status of a {@linkplain #called call}, and found it as expected. */
    public void expectedStatus(int operation) {
        clients.asExpected.set(operation);
    }

    public boolean gotExpectedStatus(int operation) {
        return clients.asExpected.get(operation);
    }

    /** Reports that a server has closed a command's connection without reading the command. */
    public void turnedAway(int operation) {
        clients.turnedAway(operation);
    }

    /** Reports a session's HTTP request or its response, whichever library has sent the request. */
    public void exchanged(WireExchange exchange) {
        clients.exchanges.add(exchange);
    }

    public boolean isInRecoveryPhase() {
        return recovering.getAsBoolean();
    }

    public List<WireExchange> exchanges() {
        return Collections.unmodifiableList(clients.exchanges);
    }

    /** Reports a reply to a client. */
    public void respond(Response response) {
        Node node = response.from().node();
        if (node != null && !node.up()) {
            return;
        }
        clients.replied(response);
        if (node != null) {
            calls.replied(node, response.operation());
        }
        log.notes().add(Note.Kind.LINE, Clause.NONE, Note.REPLY);
    }

    /**
     * Reports that a client session calls the application. Returns the operation number.
     *
     * @param session a name for the session
     * @param machine the node on which the session runs
     */
    public int called(String session, Node machine, String text) {
        int operation = clients.called(session, machine, text);
        calls.requested(operation, text);
        return operation;
    }

    /** Reports the result of a {@linkplain #called call}. */
    public void returned(int operation, String session, Node machine, Reply reply) {
        clients.returned(new ClientEvent.Replied(operation, session, machine.index(), reply));
        calls.replied(machine, operation);
    }

    /** Reports that a handler in the target is about to run. Throws the injected exception, if there is one. */
    public void enters() {
        context.runsApplication();
        failures.enters();
    }

    /** Reports that a request to a service, or its reply, is about to arrive. Returns true if a fault drops it. */
    public boolean losesCall() {
        try {
            enters();
            return false;
        } catch (InjectedException lost) {
            log.notes().add(Note.Kind.FAILED_CALL, Clause.NONE, "");
            return true;
        }
    }

    /** Returns true if a handler has thrown an injected exception in this execution. */
    public boolean hasInjected() {
        return failures.hasInjected();
    }

    /** Returns true if a handler has begun, into which an exception could have been injected. */
    public boolean hasEnteredHandler() {
        return failures.hasEnteredHandler();
    }

    /** Reports an exception that escaped from a handler. Consequences of injected faults are ignored. */
    public void failed(Failure uncaught) {
        Excuse excuse = uncaught.node() < 0 ? Excuse.NONE
                : excuses.forUncaught(nodes.get(uncaught.node()), uncaught.cause());
        if (excuse == Excuse.EXPIRED) {
            Node node = nodes.get(uncaught.node());
            question(node, uncaught.cause(), thrown -> FailureQuestions.ofLateDatabaseError(node, thrown));
        } else if (excuse == Excuse.NONE) {
            failures.failed(uncaught);
            boolean wasRecorded = failures.failure() == uncaught;
            if (wasRecorded) {
                log().notes().addThrow(uncaught.cause());
            }
        }
    }

    /** Reports an exception that has ended a thread which no pool replaces. No fault excuses that. */
    public void threadDied(Node node, Failure uncaught) {
        Throwable cause = uncaught.cause();
        boolean followsFault = InjectedException.causes(cause) || excuses.forUncaught(node, cause) != Excuse.NONE;
        if (!followsFault) {
            failed(uncaught);
        } else if (!Excuses.isEnding(node)) {
            question(node, cause, thrown -> FailureQuestions.ofDeath(node, "thread", thrown));
        }
    }

    /** Asks about an exception unless its node is down, and shows the exception in explanations. */
    public void question(Node node, Throwable thrown, Function<Throwable, Violation> question) {
        if (node.up()) {
            Throwable readable = UnreadableException.unlessReadable(thrown);
            question(question.apply(readable));
            log().notes().addThrow(readable);
        }
    }

    /** Reports a server outside the JVM, or the JDK. An execution is reproducible only with the same major version. */
    public void dependsOn(String product, int majorVersion) {
        servers.put(product, product + "-" + majorVersion);
        remark(new Remark(Remark.Topic.SERVER, servers.get(product)));
    }

    /**
     * Returns the products that this execution {@link #dependsOn}, such as {@code postgresql-15}, keyed by product
     * name.
     */
    public SortedMap<String, String> servers() {
        return Collections.unmodifiableSortedMap(servers);
    }

    public FaultMarks marks() {
        return marks;
    }

    public Contacts contacts() {
        return contacts;
    }

    public Excuses excuses() {
        return excuses;
    }

    /** Records that a fault may happen at any step of the execution. */
    public void expectFaults() {
        failures.expectFaults();
    }

    /** Reports that an actor has sent a change to its journal or store. */
    public void persists() {
        pendingEvents.history().persisted();
    }

    /** Reports that a message on a node has found no actor. If a fault stopped the actor, it has hit that message. */
    public void deadLetterOn(Node node) {
        if (excuses.coverStoppedActor(node)) {
            marks.add(node, Harm.LOSS);
        }
    }

    /** Reports a message that the target dropped without a valid {@link Excuse}. */
    public void lost(LostMessage message) {
        failures.lost(message);
    }

    /** Reports uncontrolled behavior of the target. Only the first report counts. */
    public void uncontrolled(UncontrolledBehavior behavior) {
        failures.uncontrolled(behavior);
    }

    /**
     * Reports a call that was blocked with an ordinary exception. The execution is unsupported if the exception is not
     * caught.
     */
    public void refused(UncontrolledBehavior refusal) {
        failures.refused(refusal);
        // Omit the actor or thread name, so that all nodes with the same code share one line.
        remark(new Remark(Remark.Topic.BLOCKED_CALL, refusal.action().words(actor -> "").strip()));
    }

    /** Returns the {@linkplain #refused blocked calls} in this execution, oldest first. */
    public List<UncontrolledBehavior> refusals() {
        return failures.refusals();
    }

    /** Reports a process that has not come up. */
    public void startFailed(StartFailure start) {
        failures.startFailed(start);
    }

    /** Returns the {@linkplain #startFailed failed starts} in this execution. */
    public List<StartFailure> failedStarts() {
        return failures.failedStarts();
    }

    /** Reports that an actor is handling a stashed message. Ends the step if the unstashing appears to be endless. */
    public void unstashes() {
        context.countDelivery(false);
        if (context.deliveriesInStep() > MAX_DELIVERIES_PER_STEP) {
            failures.uncontrolled(UncontrolledBehavior.endlessStash(
                    context.requireRunning().name(), MAX_DELIVERIES_PER_STEP, failures.failure()));
            throw new ProcessEnded();
        }
    }

    public ApplicationLog log() {
        return log;
    }

    /** Returns the simulated time, in nanoseconds; see {@link World#EPOCH_NANOS}. */
    public long nowNanos() {
        return context.nowNanos();
    }

    /** Returns the random source of the running node. */
    public NodeRandom random() {
        return context.random();
    }
}
