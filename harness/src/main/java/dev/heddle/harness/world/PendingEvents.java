package dev.heddle.harness.world;

import dev.heddle.harness.disk.PowerLoss;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** All pending messages, timers and tasks. Additions are recorded in the history. */
final class PendingEvents {
    private static final int MAX_CREATED_PER_STEP = 100_000;

    private final Network network;
    private final Timers timers;
    private final List<Task> tasks = new ArrayList<>();
    private final List<Task> tasksToRead = Collections.unmodifiableList(tasks);
    private final History history;
    private final FailureTracker failures;
    /** Null if time is not simulated. */
    private final SimulatedTime time;

    PendingEvents(
            WorldOptions options, Network network, Timers timers, History history, FailureTracker failures,
            StepContext context) {
        this.network = network;
        this.timers = timers;
        this.history = history;
        this.failures = failures;
        time = options.timing().simulated()
                ? new SimulatedTime(
                        options.timing().latency(), options.nodes().size(), context, network, tasks, timers)
                : null;
    }

    /** Returns the simulated time, or null in other models. */
    SimulatedTime time() {
        return time;
    }

    void clear(long seed) {
        network.clear();
        timers.clear();
        tasks.clear();
        if (time != null) {
            time.reset(seed);
        }
    }

    Network network() {
        return network;
    }

    Timers timers() {
        return timers;
    }

    /** Invalidates the cached next event of simulated time. */
    void changed() {
        if (time != null) {
            time.stepped();
        }
    }

    /** Marks a timer as expired, with its message waiting in the mailbox. */
    void expire(Timer timer) {
        timers.expire(timer, history.size());
        if (time != null) {
            time.expire(timer);
        }
    }

    /** Returns a view of the tasks in the order in which they were submitted. */
    List<Task> tasks() {
        return tasksToRead;
    }

    void add(Message message) {
        created(message);
        network.add(message);
        if (time != null && message.channel() != null && !time.send(message)) {
            network.remove(message);
        }
    }

    void add(Timer timer) {
        timer.join(timer.owner().timers);
        created(timer);
        timers.add(timer);
        if (time != null) {
            time.arm(timer);
        }
    }

    void add(Task task) {
        task.join(task.owner().tasks);
        created(task);
        tasks.add(task);
        if (time != null) {
            time.submit(task);
        }
    }

    boolean contains(Pending pending) {
        if (pending instanceof Message message) {
            return message.channel() != null;
        }
        return pending instanceof Timer timer ? timer.armed() : tasks.contains(pending);
    }

    void remove(Task task) {
        tasks.remove(task);
    }

    /** Replaces a pending message by another one. */
    void replace(Message message, Message other) {
        history.created(other);
        other.dueNanos = message.dueNanos;
        network.replace(message, other);
    }

    /** Removes everything that a crash of a node loses. */
    void crashed(Node node) {
        timers.removeAll(node);
        tasks.removeIf(t -> t.owner().node() == node);
        network.crashed(node);
    }

    private void created(Pending pending) {
        if (history.createdInStep() == MAX_CREATED_PER_STEP) {
            UncontrolledBehavior endless = UncontrolledBehavior.endless(pending.text(), MAX_CREATED_PER_STEP);
            failures.uncontrolled(endless);
            // Throw an error, because the looping handler might catch an exception.
            throw new PowerLoss();
        }
        pending.serial = history.size();
        history.created(pending);
    }
}
