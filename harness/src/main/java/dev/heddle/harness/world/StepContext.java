package dev.heddle.harness.world;

import dev.heddle.harness.random.NodeRandom;

/** The virtual time, the number of deliveries, and the actor whose code is running. */
final class StepContext {
    private static final int NOBODY = -1;
    /**
     * The end of virtual time, in the year 2200. Its sum with any delay is positive or overflows to a negative number.
     */
    private static final long END_NANOS = 7_258_118_400_000_000_000L;

    /**
     * The number of internal steps that count as one delivery, so that a limit of deliveries also ends an endless
     * series of internal steps.
     */
    private static final int INTERNAL_STEPS_PER_DELIVERY = 15;

    private final boolean simulated;
    private final NodeRandom ownerless = new NodeRandom();
    private final ExecutionThreads threads = new ExecutionThreads();
    private final Deviations deviations = new Deviations();
    private long nowNanos;
    private long deliveries;
    private long deliveriesBefore;
    private long internalSteps;
    private Endpoint running;
    private Pending handled;
    private int acted;
    private boolean ranApplication;

    StepContext(boolean simulated) {
        this.simulated = simulated;
    }

    /** Resets everything for a new execution. */
    void reset(long seed) {
        ownerless.reset(seed, NOBODY, 0);
        deviations.clear();
        nowNanos = World.EPOCH_NANOS;
        deliveries = 0;
        deliveriesBefore = 0;
        internalSteps = 0;
        running = null;
        handled = null;
        acted = NOBODY;
    }

    /** Begins a step: no node has acted yet. */
    void nextStep() {
        acted = NOBODY;
        deliveriesBefore = deliveries;
        ranApplication = false;
    }

    /**
     * Sets the running actor.
     *
     * @param pending the message, timer or task that it handles, or null
     */
    void begin(Endpoint receiver, Pending pending) {
        receiver.steps++;
        running = receiver;
        handled = pending;
        ranApplication |= pending == null || pending instanceof Task && !pending.isInternal();
        acted(receiver.node());
    }

    /** Records that no code runs, unless a resumed thread is about to continue the step. */
    void end() {
        if (!threads.isHandingOver()) {
            running = null;
            handled = null;
        }
    }

    /** Returns the message, timer or task that the running code handles, or null. */
    Pending handled() {
        return handled;
    }

    /** Sets the acting node of the step. */
    void acted(Node node) {
        acted = node.index();
    }

    /** Records that code of the application runs in this step. */
    void runsApplication() {
        ranApplication = true;
    }

    /** Returns false if this step has only passed messages on, or run the actors and tasks of libraries. */
    boolean ranApplication() {
        return ranApplication;
    }

    /** Advances the clock to a time, unless the time is in the past. */
    void advanceTo(long nanos) {
        nowNanos = Math.max(nowNanos, bounded(nanos));
    }

    /**
     * Returns the time, limited to the end of virtual time. A negative time is an overflow, for example after a sleep
     * of {@code Long.MAX_VALUE} milliseconds.
     */
    static long bounded(long nanos) {
        return nanos < 0 ? END_NANOS : Math.min(nanos, END_NANOS);
    }

    /** @param internal true for a step of a library's bookkeeping */
    void countDelivery(boolean internal) {
        if (!internal || ++internalSteps % INTERNAL_STEPS_PER_DELIVERY == 0) {
            deliveries++;
        }
    }

    /** Returns the index of the acting node, or -1. */
    int acted() {
        return acted;
    }

    long deliveries() {
        return deliveries;
    }

    /** Returns the number of deliveries in the current step. */
    long deliveriesInStep() {
        return deliveries - deliveriesBefore;
    }

    long nowNanos() {
        return nowNanos;
    }

    Deviations deviations() {
        return deviations;
    }

    ExecutionThreads threads() {
        return threads;
    }

    /** Returns the endpoint whose code is running, or null. */
    Endpoint running() {
        return running;
    }

    /** Returns the random numbers for the running code. */
    NodeRandom random() {
        NodeRandom random = running == null || running.node() == null ? ownerless : running.node().random();
        if (deviations.areEnabled() && running != null) {
            // A deviation shifts all later times, but should not change the numbers that an actor draws.
            return random.at((long) running.name().hashCode() << Integer.SIZE | running.steps);
        }
        return simulated ? random.at(nowNanos) : random;
    }
}
