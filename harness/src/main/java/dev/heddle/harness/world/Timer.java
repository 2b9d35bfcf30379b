package dev.heddle.harness.world;

import dev.heddle.harness.schedule.Event;

/** An armed timer of an actor. The adapter arms a periodic timer again each time it fires. */
public abstract non-sealed class Timer extends Pending {
    private final long deadlineNanos;
    int index = -1;

    /** @param deadlineNanos the virtual time at which it is due */
    protected Timer(Endpoint owner, long deadlineNanos) {
        super(owner);
        this.deadlineNanos = StepContext.bounded(deadlineNanos);
    }

    /** Returns the actor that armed the timer. */
    public final Endpoint owner() {
        return receiver();
    }

    /** Returns the virtual time at which the timer is due, in nanoseconds. */
    public final long deadlineNanos() {
        return deadlineNanos;
    }

    /** Returns true if the timer has expired, so that it can no longer be cancelled, but its message still waits. */
    public final boolean expired() {
        return index < 0 && isAwaited();
    }

    /** Returns true if this timer is the actor's {@link Barrier}. */
    final boolean isAwaited() {
        return owner().barrier != null && owner().barrier.timer() == this;
    }

    /** Returns true if another timer of the actor has to fire first. */
    final boolean isHeld() {
        return owner().barrier != null && owner().barrier.timer() != this;
    }

    /**
     * Returns true if the actor can receive the timer's message next. Messages that the actor sent to itself before it
     * armed the timer come first, and so do the messages of timers that expired earlier. A sleeping actor has to wake
     * up first.
     */
    public final boolean mayFire() {
        Channel own = owner().channelTo(owner());
        long since = isAwaited() ? owner().barrier.serial() : serial;
        return !isHeld() && (own == null || own.size() == 0 || own.get(0).serial >= since);
    }

    /**
     * Returns true if expiring the timer now could change the outcome: another message can reach the actor first, and
     * the timer's message {@linkplain #outlivesCancelling() survives cancellation}.
     */
    public final boolean mayExpire(World world) {
        boolean busy = false;
        if (canWait()) {
            for (int i = 0; i < world.channelCount() && !busy; i++) {
                busy = world.channel(i).to() == owner();
            }
        }
        return busy;
    }

    /** Returns true if the timer can expire while its message waits behind others. */
    final boolean canWait() {
        return owner().barrier == null && outlivesCancelling();
    }

    /**
     * Returns true if the timer's message is still handled when the timer is cancelled after it has expired. Otherwise
     * expiry need not be simulated separately from firing.
     */
    protected boolean outlivesCancelling() {
        return true;
    }

    /** Returns true until the timer fires, expires, is cancelled or its node crashes. */
    public final boolean armed() {
        return index >= 0;
    }

    @Override
    public final void applyTo(World world) {
        world.fire(this);
    }

    @Override
    public final Event toEvent() {
        return new Fire(owner().name(), text(), occurrence());
    }
}
