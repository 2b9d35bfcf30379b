package dev.heddle.jvm.spin;

import dev.heddle.harness.schedule.event.TimerKind;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Timer;
import java.util.Optional;

/** The timer that ends a thread's wait, or its pause in a busy loop. */
public final class WakeUp extends Timer {
    private final Cause cause;
    private final Runnable timeOut;

    /** The reasons for which a thread waits. */
    public enum Cause {
        BUSY_LOOP,
        SLEEP,
        /** The thread waits for something else, but only for a limited time. */
        TIMEOUT
    }

    public WakeUp(Endpoint owner, long deadlineNanos, Cause cause, Runnable timeOut) {
        super(owner, deadlineNanos);
        this.cause = cause;
        this.timeOut = timeOut;
    }

    @Override
    public boolean isInternal() {
        return cause == Cause.BUSY_LOOP;
    }

    @Override
    public boolean onlyWakesThreads() {
        return true;
    }

    @Override
    protected Optional<String> work() {
        return cause == Cause.SLEEP ? Optional.of("the end of a thread's sleep") : Optional.empty();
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
