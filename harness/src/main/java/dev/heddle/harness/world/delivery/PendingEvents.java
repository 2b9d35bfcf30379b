package dev.heddle.harness.world.delivery;

import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.world.disk.ProcessEnded;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All pending messages, timers and tasks. Additions are recorded in the history. */
public final class PendingEvents {
    private static final int MAX_CREATED_PER_STEP = 200_000;

    private final Network network;
    private final Timers timers;
    /** The messages, timers and tasks that are ready to run, in the order in which they became ready. */
    private final List<Pending> ready = new ArrayList<>();
    private final List<Pending> readyToRead = Collections.unmodifiableList(ready);
    /** The ready tasks that run within the current step. They are not recorded. */
    private final Deque<Task> atOnce = new ArrayDeque<>();
    private final StepContext context;
    private final History history;
    private final FailureTracker failures;
    private final TimeModel time;

    public PendingEvents(
            Timing timing, int nodes, Network network, Timers timers, History history, FailureTracker failures,
            StepContext context) {
        this.network = network;
        this.timers = timers;
        this.history = history;
        this.failures = failures;
        this.context = context;
        time = timing.simulated()
                ? new SimulatedTime(
                        new RandomLatencies(timing.latency(), nodes, context, network.slowPeers()), context, network,
                        ready, timers)
                : new AsynchronousTime(network, ready, timers);
    }

    public TimeModel time() {
        return time;
    }

    public void clear(long seed) {
        network.clear();
        timers.clear();
        ready.clear();
        atOnce.clear();
        time.reset(seed);
    }

    public History history() {
        return history;
    }

    public Network network() {
        return network;
    }

    public Timers timers() {
        return timers;
    }

    /** Ends a step. Tasks that should have run within it become separate steps. */
    public void endStep() {
        while (!atOnce.isEmpty()) {
            addReady(atOnce.remove());
        }
        time.stepped();
    }

    public long nextSerial() {
        return history.size();
    }

    public List<Pending> ready() {
        return readyToRead;
    }

    /** Returns the next task that runs within the current step, or null. */
    @Nullable
    Task nextAtOnce() {
        return atOnce.peek();
    }

    public void add(Message message) {
        created(message);
        network.add(message);
        if (message.channel() == null) {
            // The connection is broken, so the network has dropped the message.
            return;
        }
        boolean arrives = time.send(message);
        if (!arrives) {
            network.remove(message);
        }
    }

    public void add(Timer timer) {
        timer.join(timer.owner().timers);
        timer.delayNanos = timer.deadlineNanos - context.nowNanos();
        timer.ofApplication = context.ranApplication() && !timer.isInternal();
        boolean continuesApplicationTimer = context.handled() instanceof Timer earlier && earlier.startedByApplication;
        timer.startedByApplication = timer.ofApplication || continuesApplicationTimer;
        created(timer);
        timers.add(timer);
        time.arm(timer);
    }

    /** Changes a node's clocks, and moves its timers so that each still expires at the same monotonic reading. */
    public void setClock(Node node, NodeClock changed) {
        NodeClock old = node.clock;
        node.clock = changed;
        if (old.driftNanos() == 0 && changed.driftNanos() == 0) {
            return;
        }
        for (Timer timer : timers.all()) {
            if (timer.owner().node() == node && timer.followsNodeClock() && timer.deadlineNanos > context.nowNanos()) {
                long shiftNanos = changed.trueNanos(old.monotonicNanos(timer.deadlineNanos)) - timer.deadlineNanos;
                timer.deadlineNanos += shiftNanos;
                time.shift(timer, shiftNanos);
            }
        }
    }

    /** Records that a new or arriving message, a timer or a task is waiting inside its node. */
    public void queue(Pending pending) {
        pending.queuedIn = pending.receiver().requireNode().incarnation();
        if (!pending.isRecorded()) {
            pending.join(pending instanceof Message message
                    ? network.channel(message.from(), message.to()).occurrences
                    : pending.receiver().tasks);
            created(pending);
        }
    }

    public void ready(Pending pending, Runnable turn) {
        pending.turn = turn;
        // A packet can arrive at a paused node, whose code must not run in that step.
        boolean isPaused = pending.receiver().requireNode().isPaused(context.nowNanos());
        if (pending instanceof Task task && task.runsAtOnce() && !task.isRecorded() && !isPaused) {
            atOnce.add(task);
        } else {
            addReady(pending);
        }
    }

    private void addReady(Pending pending) {
        queue(pending);
        ready.add(pending);
        time.ready(pending);
    }

    /** Marks a message, timer or task as no longer ready. It stays queued. */
    public void withdraw(Pending pending) {
        if (pending.turn == null) {
            return;
        }
        boolean wasSeparateStep = ready.remove(pending);
        if (!wasSeparateStep) {
            atOnce.remove(pending);
        }
        pending.turn = null;
    }

    /** Removes a queued message, timer or task. */
    public void discard(Pending pending) {
        withdraw(pending);
        pending.queuedIn = 0;
    }

    public boolean contains(Pending pending) {
        if (pending.isQueued()) {
            return true;
        }
        if (pending instanceof Message message) {
            return message.channel() != null;
        }
        return pending instanceof Timer timer && timer.armed();
    }

    /** Replaces a pending message with another. */
    public void replace(Message message, Message other) {
        history.created(other);
        other.dueNanos = message.dueNanos;
        network.replace(message, other);
    }

    /** Removes everything that is lost when a node crashes. */
    public void crashed(Node node) {
        timers.removeAll(node);
        ready.removeIf(pending -> pending.receiver().node() == node);
        atOnce.removeIf(task -> task.owner().node() == node);
        network.crashed(node);
    }

    /** Asserts the invariants that hold between two steps. */
    public void assertConsistent() {
        network.assertConsistent();
        timers.assertConsistent();
        for (Pending pending : ready) {
            assert pending.turn != null && pending.isQueued() : "a step is marked as ready, but has no work to run";
            assert pending.receiver().node().up() : "a step is still ready although its node has crashed";
        }
    }

    private void created(Pending pending) {
        if (history.createdInStep() == MAX_CREATED_PER_STEP) {
            UncontrolledBehavior endless = UncontrolledBehavior.endless(pending.text(), MAX_CREATED_PER_STEP);
            failures.uncontrolled(endless);
            // Throw an error, because the looping handler might catch an exception.
            throw new ProcessEnded();
        }
        pending.serial = history.size();
        pending.cause = context.handled();
        pending.request = context.request();
        if (history.forgets()) {
            pending.forgetHistory();
        }
        history.created(pending);
    }
}
