package dev.heddle.jvm.spin;

import dev.heddle.harness.schedule.event.TimerKind;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Timer;

/** The timer that ends a thread's wait, or its pause in a busy loop. */
public final class WakeUp extends Timer {
    private final boolean spins;
    private final Runnable timeOut;

    /** @param spins true if the wait is a pause in a busy loop */
    public WakeUp(Endpoint owner, long deadlineNanos, boolean spins, Runnable timeOut) {
        super(owner, deadlineNanos);
        this.spins = spins;
        this.timeOut = timeOut;
    }

    @Override
    public boolean isInternal() {
        return spins;
    }

    @Override
    protected boolean followsNodeClock() {
        return true;
    }

    @Override
    protected void perform() {
        timeOut.run();
    }

    @Override
    protected String describe() {
        return TimerKind.WAKE_UP.label();
    }
}
