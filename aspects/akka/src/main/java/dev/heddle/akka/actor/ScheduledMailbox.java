package dev.heddle.akka.actor;

import akka.dispatch.Envelope;
import akka.dispatch.Mailbox;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.NamedTask;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.Task;
import dev.heddle.harness.world.delivery.Timer;
import dev.heddle.harness.world.load.Backlogs;
import dev.heddle.jvm.pool.Pool;
import dev.heddle.jvm.pool.Pool.Job;
import dev.heddle.jvm.pool.QueueReports;
import dev.heddle.jvm.process.SimulatedJvm;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.Unsimulated;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * An actor's real mailbox, as the engine sees it.
 *
 * <p>Akka stores the messages and decides their order. This class tracks the engine's record of each message, so that
 * it can tell the engine what the actor would handle next. One turn handles one message, or all system messages.
 */
public final class ScheduledMailbox extends Job {
    private final ActorIdentity actor;
    private final Nodes nodes;
    private final Port port;
    /** The messages that the engine has recorded, in arrival order. */
    private final Deque<Entry> entries = new ArrayDeque<>(1);
    /** The real mailbox while Akka has scheduled it to run, otherwise null. */
    private Mailbox mailbox;
    private DispatcherThreads threads;
    /** The process in whose pool or executor the mailbox waits, or null. */
    private SimulatedProcess waitsIn;
    private boolean deferred;
    /** True once a fatal error has ended the mailbox for good. */
    private boolean failed;
    /** The number of messages that the actor has handled since it acquired its thread. */
    private int handled;
    /** True while a mailbox that has not used up its dispatcher's throughput is being rescheduled. */
    private boolean keepsThread;
    /** The task that represents the next turn, or null if that turn handles a recorded message. */
    private Task task;
    private boolean taskIsSystem;
    /** A message that is handled before those in the mailbox, or null. */
    private Entry overtaking;

    /** The processes of the nodes that use an actor system. */
    public interface Nodes {
        SimulatedJvm jvm();

        /** Returns a node's most recently started process. */
        SimulatedProcess process(Node node);

        /** Called after a fatal error on a node. Returns false if the actor system's own handler must get the error. */
        boolean tryContainFatalError(Node node);
    }

    private static final class Entry {
        final Envelope envelope;
        final Pending pending;
        /** The limit for overtaking: only events with a lower serial number could have arrived before this entry. */
        final long serialLimit;

        Entry(Envelope envelope, Pending pending, long serialLimit) {
            this.envelope = envelope;
            this.pending = pending;
            this.serialLimit = serialLimit;
        }
    }

    public ScheduledMailbox(ActorIdentity actor, Nodes nodes) {
        this.actor = actor;
        this.nodes = nodes;
        port = nodes.jvm().port();
    }

    public ActorIdentity actor() {
        return actor;
    }

    /** Records a message that Akka is about to enqueue. */
    void expect(Envelope envelope, Pending pending) {
        port.queue(pending);
        entries.add(new Entry(envelope, pending, pending instanceof Message ? pending.serial() : port.nextSerial()));
        if (port.backlogs().areWanted() && actor.endpoint() != null && !pending.isInternal()) {
            Backlogs.Source source = new Backlogs.Source(
                    this, entries::size, () -> QueueReports.ofMailbox(nodes.jvm(), actor.endpoint(), busyPool()));
            // A timer's envelope holds one of Akka's wrappers, and a command's text may begin with a path.
            Supplier<String> kind =
                    () -> pending instanceof Timer ? pending.kind() : BacklogAdvice.kindOf(envelope.message());
            Unsimulated.run(() -> port.backlogs().add(actor.endpoint().node(), source, kind));
        }
    }

    /**
     * Lets an arriving message or timer overtake the messages in the mailbox, if it could have arrived before all of
     * them. Only asynchronous timing needs this, because it keeps a message in the network until the step that handles
     * the message. Returns false if overtaking is not possible.
     */
    boolean tryOvertake(Envelope envelope, Pending pending) {
        if (!isReady() || port.isTimeSimulated()) {
            return false;
        }
        boolean nextIsRecordedMessage = task == null && overtaking == null && !entries.isEmpty();
        if (!nextIsRecordedMessage || !Queues.isPlain(mailbox)) {
            return false;
        }
        if (!entries.stream().allMatch(entry -> pending.serial() < entry.serialLimit)) {
            return false;
        }
        overtaking = new Entry(envelope, pending, 0);
        update();
        return true;
    }

    /** Called when Akka wants the mailbox to run. */
    void schedule(Mailbox scheduled, DispatcherThreads on) {
        if (failed) {
            return;
        }
        mailbox = scheduled;
        threads = on;
        handToThreads();
    }

    /** Called after a message or system message is enqueued, and after a node crashes. */
    public void changed() {
        if (mailbox == null || deferred) {
            return;
        }
        if (waitsIn != null && waitsIn.isAlive() && waitsIn == processOfNext()) {
            update();
        } else {
            withdraw();
            handToThreads();
        }
    }

    /** Hands the mailbox to the threads of the node on whose behalf its next turn runs. */
    private void handToThreads() {
        waitsIn = processOfNext();
        if (waitsIn == null) {
            // An actor on a crashed node handles no more messages, but it still has to be stopped.
            deferred = actor.endpoint() == null || mailbox.hasSystemMessages();
            if (deferred) {
                nodes.jvm().defer(this::runInBackground);
            }
            return;
        }
        if (!actor.isTop()) {
            nodes.jvm().becomesConcurrent();
        }
        Executor executor = threads.of(waitsIn);
        if (executor instanceof Pool pool) {
            pool.add(this, keepsThread);
        } else if (SimulatedThread.current().process() == waitsIn) {
            executor.execute(this::runOnOwnThread);
        } else {
            // The executor may start a thread, which belongs to the process of its caller.
            waitsIn.run(waitsIn.node().endpoint(), () -> executor.execute(this::runOnOwnThread));
        }
    }

    /**
     * Returns the process that runs the next turn, or null if there is no such live process. An actor that serves all
     * nodes runs in the process of the node that sent its next message.
     */
    private SimulatedProcess processOfNext() {
        Endpoint endpoint = actor.endpoint();
        if (endpoint == null) {
            Entry entry = mailbox.hasSystemMessages() ? null : entryOf(Queues.peek(mailbox));
            endpoint = entry == null || !entry.pending.isQueued() ? null : entry.pending.receiver();
        }
        SimulatedProcess process = endpoint == null ? null : nodes.process(endpoint.node());
        return process != null && process.isAlive() ? process : null;
    }

    private Entry entryOf(Envelope envelope) {
        Entry oldest = entries.peek();
        if (oldest == null || oldest.envelope == envelope) {
            return oldest;
        }
        for (Entry entry : entries) {
            if (entry.envelope == envelope) {
                return entry;
            }
        }
        return null;
    }

    @Override
    protected Pending next() {
        if (mailbox.hasSystemMessages()) {
            return nextSystemTask();
        }
        if (overtaking != null) {
            discardTask();
            return overtaking.pending;
        }
        Envelope envelope = Queues.peek(mailbox);
        Entry entry = entryOf(envelope);
        if (entry != null) {
            discardTask();
            return entry.pending;
        }
        if (taskIsSystem) {
            discardTask();
        }
        if (task == null) {
            boolean unrecorded = envelope != null;
            task = messageTask(unrecorded);
            taskIsSystem = false;
        }
        return task;
    }

    private Task nextSystemTask() {
        if (task != null && (!taskIsSystem || isCalledFromOutsideNode())) {
            discardTask();
        }
        if (task == null) {
            task = systemTask();
            taskIsSystem = true;
        }
        return task;
    }

    private void discardTask() {
        if (task != null) {
            port.discard(task);
            task = null;
        }
    }

    /**
     * Returns true if this is a node's top-level actor and the running code does not belong to that node. System
     * messages from such code represent node-level events, such as startup, so they do not take a separate step.
     */
    private boolean isCalledFromOutsideNode() {
        SimulatedThread thread = SimulatedThread.current();
        return actor.isTop() && thread != null && thread.process().node() != actor.endpoint().node();
    }

    private Task systemTask() {
        boolean internal = !actor.isApplication() || Queues.hasOnlyBookkeeping(mailbox);
        return new NamedTask(actor.endpoint(), Queues.nameOfSystemWork(mailbox), internal, isCalledFromOutsideNode());
    }

    /**
     * Returns the task for a turn whose message is unknown to the engine.
     *
     * @param unrecorded true for a message without a record, such as an unstashed message; the task then runs within
     *     the current step
     */
    private Task messageTask(boolean unrecorded) {
        return new NamedTask(actor.endpoint(), "mailbox", !actor.isApplication(), unrecorded);
    }

    private void runOnOwnThread() {
        SimulatedThread.current().yieldTurn();
        run();
    }

    private void runInBackground() {
        deferred = false;
        if (processOfNext() == null) {
            run();
        } else {
            handToThreads();
        }
    }

    @Override
    protected void run() {
        Mailbox running = mailbox;
        try {
            takeTurn(running);
        } catch (Error error) {
            Node node = FatalErrors.report(error);
            boolean contained = nodes.tryContainFatalError(node);
            if (!contained) {
                failAsForkJoinTask();
                FatalErrors.passToHandler(error, running.dispatcher());
            }
        }
    }

    /**
     * Ends the mailbox if it runs in a fork-join pool. There it is a task, which never runs again once it has thrown.
     * Its actor then cannot even stop, so its actor system never finishes terminating.
     */
    private void failAsForkJoinTask() {
        if (threads.isForkJoin()) {
            failed = true;
            withdraw();
            discardTask();
            mailbox = null;
        }
    }

    /** Does what Akka's {@code Mailbox.run} does, but lets other actors and threads run after each message. */
    private void takeTurn(Mailbox running) {
        mailbox = null;
        waitsIn = null;
        task = null;
        try {
            if (!running.isClosed() && running.hasSystemMessages()) {
                running.processAllSystemMessages();
            } else if (running.shouldProcessMessage()) {
                handleMessage(running);
            }
        } finally {
            if (hasDroppedMessages(running)) {
                entries.forEach(entry -> port.discard(entry.pending));
                entries.clear();
            }
            running.setAsIdle();
            keepsThread = handled < running.dispatcher().throughput();
            boolean hasMessageHint = overtaking != null;
            boolean hasSystemMessageHint = false;
            boolean runsAgain =
                    running.dispatcher().registerForExecution(running, hasMessageHint, hasSystemMessageHint);
            if (!runsAgain || !keepsThread) {
                handled = 0;
            }
            keepsThread = false;
        }
    }

    /** Returns true if the recorded messages are no longer in the real mailbox. */
    private boolean hasDroppedMessages(Mailbox running) {
        if (running.isClosed()) {
            return true;
        }
        return !entries.isEmpty() && !running.hasMessages();
    }

    private void handleMessage(Mailbox running) {
        Envelope envelope = overtaking == null ? running.dequeue() : overtaking.envelope;
        Entry entry = overtaking == null ? entryOf(envelope) : overtaking;
        overtaking = null;
        handled++;
        if (entry != null) {
            entries.remove(entry);
            port.discard(entry.pending);
        } else if (actor.isApplication()) {
            port.unstashes();
        }
        if (envelope != null) {
            running.actor().invoke(envelope);
            if (running.hasSystemMessages() && Queues.hasOnlyBookkeeping(running)) {
                running.processAllSystemMessages();
            }
        }
    }
}
