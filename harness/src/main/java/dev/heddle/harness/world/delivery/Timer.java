package dev.heddle.harness.world.delivery;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Fire;
import java.util.Optional;

/** An actor's armed timer. The adapter re-arms a periodic timer each time it fires. */
public abstract non-sealed class Timer extends Pending {
    long deadlineNanos;
    /** The time from the arming to the deadline. */
    long delayNanos;
    int index = -1;
    boolean ofApplication;
    /** True if application code armed this timer, or an earlier firing of the same periodic timer. */
    boolean startedByApplication;

    /** @param deadlineNanos the simulated time at which it is due */
    protected Timer(Endpoint owner, long deadlineNanos) {
        super(owner);
        this.deadlineNanos = StepContext.bounded(deadlineNanos);
    }

    /** Returns the actor that armed the timer. */
    public final Endpoint owner() {
        return receiver();
    }

    /** Returns the simulated time at which the timer is due, in nanoseconds. */
    public final long deadlineNanos() {
        return deadlineNanos;
    }

    /** Returns true if the timer sends a message that is handled even if the timer is cancelled after it expires. */
    public boolean outlivesCancelling() {
        return false;
    }

    /** Returns true if the node's monotonic clock measures the delay, so that drift moves the deadline. */
    protected boolean followsNodeClock() {
        return false;
    }

    /** Returns true if the timer is re-armed each time it fires. */
    public boolean isPeriodic() {
        return false;
    }

    /** Returns the kind of work that the timer starts, or empty if it only limits a wait, or belongs to Heddle. */
    protected Optional<String> work() {
        return Optional.empty();
    }

    final Optional<SlowTimer> asSlow() {
        if (!SlowTimer.isSlow(delayNanos) || owner().isOnServer()) {
            return Optional.empty();
        }
        return work().map(name -> new SlowTimer(owner(), name, delayNanos, deadlineNanos));
    }

    /** Returns true if application code ran in the step that armed the timer. */
    public final boolean isOfApplication() {
        return ofApplication && !owner().requireNode().isService();
    }

    /** Returns false if the timer's code waits for a thread like a task, so that it runs a little late. */
    protected boolean isExact() {
        return true;
    }

    /**
     * Returns the nanoseconds by which the timer fires late in simulated time, unless its node takes another step after
     * the deadline. The timer then fires just before that step.
     */
    protected long slackNanos() {
        return 0;
    }

    /** Returns true until the timer expires, is cancelled or its node crashes. */
    public final boolean armed() {
        return index >= 0;
    }

    public final boolean hasFired() {
        return delivered;
    }

    @Override
    public final Event toEvent() {
        return new Fire(owner().name(), text(), occurrence());
    }
}
