package dev.heddle.harness.world.delivery;

import dev.heddle.harness.support.random.NodeRandom;
import dev.heddle.harness.world.thread.ExecutionThreads;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The simulated time, the number of deliveries, and the actor whose code is running. */
public final class StepContext {
    /** The simulated time at which every execution begins, in nanoseconds. Wall clocks add an offset to it. */
    public static final long EPOCH_NANOS = 946_684_800_000_000_000L;

    private static final int NOBODY = -1;
    /**
     * The end of simulated time, in the year 2200. Adding any delay to it either gives a positive result or overflows
     * to a negative number.
     */
    private static final long END_NANOS = 7_258_118_400_000_000_000L;

    /**
     * The number of internal steps that count as one delivery, so that a delivery limit also ends an endless
     * series of internal steps.
     */
    private static final int INTERNAL_STEPS_PER_DELIVERY = 15;

    /** The same number for the turns of idle loops, of which there may be dozens in a millisecond. */
    private static final int IDLE_TURNS_PER_DELIVERY = 100;

    private final boolean simulated;
    private final NodeRandom ownerless = new NodeRandom();
    private final ExecutionThreads threads = new ExecutionThreads();
    private final Deviations deviations = new Deviations();
    private long nowNanos;
    private long deliveries;
    private long deliveriesBefore;
    private long internalSteps;
    private long idleTurns;
    private @Nullable Endpoint running;
    private @Nullable Pending handled;
    private ClientRequest request = ClientRequest.NONE;
    private int acted;
    private boolean ranApplication;

    public StepContext(boolean simulated) {
        this.simulated = simulated;
    }

    /** Resets everything for a new execution. */
    public void reset(long seed) {
        ownerless.reset(seed, NOBODY, 0);
        deviations.clear();
        nowNanos = EPOCH_NANOS;
        deliveries = 0;
        deliveriesBefore = 0;
        internalSteps = 0;
        idleTurns = 0;
        running = null;
        handled = null;
        acted = NOBODY;
    }

    /** Begins a step: no node has acted yet. */
    public void nextStep() {
        acted = NOBODY;
        deliveriesBefore = deliveries;
        request = ClientRequest.NONE;
        ranApplication = false;
    }

    /**
     * Sets the running actor.
     *
     * @param pending the message, timer or task that it handles, or null
     */
    public void begin(Endpoint receiver, @Nullable Pending pending) {
        receiver.steps++;
        running = receiver;
        handled = pending;
        boolean isApplicationTask = pending instanceof Task && !pending.isInternal();
        ranApplication |= pending == null || isApplicationTask;
        acted(receiver.requireNode());
    }

    /** Records that no code is running, unless a resumed thread is about to continue the step. */
    public void end() {
        if (!threads.isHandingOver()) {
            running = null;
            handled = null;
        }
    }

    /** Returns the message, timer or task that the running code is handling, or null. */
    public @Nullable Pending handled() {
        return handled;
    }

    /** Returns the request that the running code works for. */
    public ClientRequest request() {
        return request.hasExpired(nowNanos) ? ClientRequest.NONE : request;
    }

    public void workFor(ClientRequest cause) {
        request = cause;
    }

    /** Sets the node that acts in this step. */
    public void acted(Node node) {
        acted = node.index();
    }

    /** Records that application code runs in this step. */
    public void runsApplication() {
        ranApplication = true;
    }

    /** Returns false if this step has only forwarded messages or run library actors and tasks. */
    public boolean ranApplication() {
        return ranApplication;
    }

    /** Advances the clock to the given time, unless it is in the past. */
    public void advanceTo(long nanos) {
        nowNanos = Math.max(nowNanos, bounded(nanos));
    }

    /**
     * Returns the time, clamped to the end of simulated time. A negative time indicates overflow, for example after a
     * sleep of {@code Long.MAX_VALUE} milliseconds.
     */
    static long bounded(long nanos) {
        return nanos < 0 ? END_NANOS : Math.min(nanos, END_NANOS);
    }

    /** @param internal true for a library's bookkeeping step */
    public void countDelivery(boolean internal) {
        if (!internal) {
            deliveries++;
            return;
        }
        internalSteps++;
        if (internalSteps % INTERNAL_STEPS_PER_DELIVERY == 0) {
            deliveries++;
        }
    }

    void countIdleTurn() {
        idleTurns++;
        if (idleTurns % IDLE_TURNS_PER_DELIVERY == 0) {
            deliveries++;
        }
    }

    /** Returns the index of the acting node, or -1. */
    public int acted() {
        return acted;
    }

    public long deliveries() {
        return deliveries;
    }

    /** Returns the number of deliveries in the current step. */
    public long deliveriesInStep() {
        return deliveries - deliveriesBefore;
    }

    public long nowNanos() {
        return nowNanos;
    }

    public Deviations deviations() {
        return deviations;
    }

    public ExecutionThreads threads() {
        return threads;
    }

    /** Returns the endpoint whose code is running, or null. */
    public @Nullable Endpoint running() {
        return running;
    }

    /** Returns the endpoint whose code is running. Only that code may call this method. */
    public Endpoint requireRunning() {
        return Objects.requireNonNull(running, "no code is running");
    }

    /** Returns the random source for the running code. */
    public NodeRandom random() {
        NodeRandom random = running == null || running.node() == null ? ownerless : running.node().random();
        if (deviations.areEnabled() && running != null) {
            // A deviation shifts all later times, but should not change the random numbers that an actor draws.
            return random.at((long) running.name().hashCode() << Integer.SIZE | running.steps);
        }
        return simulated ? random.at(nowNanos) : random;
    }
}
