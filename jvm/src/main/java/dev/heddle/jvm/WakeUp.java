package dev.heddle.jvm;

import dev.heddle.harness.delivery.Timer;
import dev.heddle.harness.event.TimerKind;

/** The timer that ends a wait. */
final class WakeUp extends Timer {
    private final SimulatedThread thread;
    private final boolean spins;

    WakeUp(SimulatedThread thread, long deadlineNanos) {
        super(thread.owner(), deadlineNanos);
        this.thread = thread;
        spins = thread.spinning.isPausing();
    }

    @Override
    public boolean isInternal() {
        return spins;
    }

    @Override
    protected void perform() {
        thread.timedOut();
    }

    @Override
    protected String describe() {
        return TimerKind.WAKE_UP.label();
    }
}
