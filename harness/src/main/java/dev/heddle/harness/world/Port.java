package dev.heddle.harness.world;

import dev.heddle.harness.disk.PowerLoss;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.invariant.LostMessage;
import dev.heddle.harness.random.NodeRandom;

/**
 * The interface through which the adapter of the system under test reports events and reads the clock and random
 * numbers. Ignores events of nodes that are down.
 */
public final class Port {
    private static final int MAX_DELIVERIES_PER_STEP = 10_000;

    private final Endpoints endpoints;
    private final PendingEvents pendingEvents;
    private final ClientHistory clients;
    private final FailureTracker failures;
    private final StepContext context;
    private final ApplicationLog log;

    Port(
            Endpoints endpoints, PendingEvents pendingEvents, ClientHistory clients, FailureTracker failures,
            StepContext context, ApplicationLog log) {
        this.endpoints = endpoints;
        this.pendingEvents = pendingEvents;
        this.clients = clients;
        this.failures = failures;
        this.context = context;
        this.log = log;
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
    public Endpoint running() {
        return context.running();
    }

    /** Reports a sent message. Messages of a node that is down are lost. */
    public void send(Message message) {
        Node sender = message.from().node();
        if (sender == null || sender.up() || message.lossless()) {
            pendingEvents.add(message);
        }
    }

    /** Reports an armed timer. */
    public void arm(Timer timer) {
        if (timer.owner().node().up()) {
            pendingEvents.add(timer);
        }
    }

    /** Cancels a timer. Returns false if it has fired, expired or been cancelled before. */
    public boolean cancel(Timer timer) {
        if (!timer.armed()) {
            return false;
        }
        pendingEvents.timers().remove(timer);
        return true;
    }

    /**
     * Lets the running code sleep for some virtual time, while others continue. Returns when the time is over.
     *
     * @param sleeper the actor whose code sleeps
     * @param busy true if the actor can receive nothing meanwhile; false if one of its tasks sleeps
     */
    public void sleep(long nanos, Endpoint sleeper, boolean busy) {
        if (!sleeper.node().up()) {
            throw new PowerLoss();
        }
        if (!context.threads().available()) {
            pass(nanos);
        } else {
            sleep(new WakeUp(sleeper, context.nowNanos() + nanos, context.threads(), false), busy);
        }
    }

    /** Sleeps until all current sleepers are due to wake up. Returns false if there are none. */
    public boolean sleepWithOthers(Endpoint sleeper, boolean busy) {
        long due = context.threads().lastDueNanos();
        if (due >= 0) {
            sleep(new WakeUp(sleeper, due, context.threads(), true), busy);
        }
        return due >= 0;
    }

    private void sleep(WakeUp wakeUp, boolean busy) {
        Endpoint running = context.running();
        pendingEvents.add(wakeUp);
        if (busy) {
            wakeUp.owner().barrier = new Barrier(wakeUp, 0, wakeUp.owner().barrier);
            pendingEvents.network().refresh();
        }
        context.threads().sleep(wakeUp);
        context.begin(running);
    }

    /** Advances the clock without any other effect. */
    public void pass(long nanos) {
        context.advanceTo(context.nowNanos() + nanos);
    }

    /** Reports a submitted task. */
    public void submit(Task task) {
        if (task.owner().node().up()) {
            pendingEvents.add(task);
        }
    }

    /** Reports an answer to a client. */
    public void respond(Response response) {
        Node node = response.from().node();
        if (node == null || node.up()) {
            clients.answered(response);
        }
    }

    /** Reports that a handler of the target is about to run. Throws the injected exception, if there is one. */
    public void enters() {
        failures.enters();
    }

    /** Reports an exception that left a handler. Consequences of injected faults are ignored. */
    public void failed(Failure uncaught) {
        failures.failed(uncaught);
    }

    /** Returns false after the first fault. The target may drop messages then, and need not report them. */
    public boolean faultFree() {
        return failures.faultFree();
    }

    /** Reports a message that the target dropped. */
    public void lost(LostMessage message) {
        failures.lost(message);
    }

    /** Reports uncontrolled behavior of the target. Only the first report counts. */
    public void uncontrolled(UncontrolledBehavior behavior) {
        failures.uncontrolled(behavior);
    }

    /** Counts another delivery within the current step, such as an unstashed message. */
    public void countDelivery() {
        context.countDelivery();
        if (context.deliveriesInStep() > MAX_DELIVERIES_PER_STEP) {
            failures.uncontrolled(UncontrolledBehavior.endlessStash(
                    context.running().name(), MAX_DELIVERIES_PER_STEP, failures.failure()));
            throw new PowerLoss();
        }
    }

    public ApplicationLog log() {
        return log;
    }

    /** Returns the virtual time, in nanoseconds since 1970-01-01T00:00:00Z. */
    public long nowNanos() {
        return context.nowNanos();
    }

    /** Returns the random numbers of the running node. */
    public NodeRandom random() {
        return context.random();
    }
}
