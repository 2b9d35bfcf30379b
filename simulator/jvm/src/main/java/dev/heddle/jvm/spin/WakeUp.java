package dev.heddle.jvm.spin;

import dev.heddle.harness.schedule.event.TimerKind;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Timer;
import java.util.Optional;

/** The timer that ends a thread's wait, or its pause in a busy loop. */
public final class WakeUp extends Timer {
    private final Cause cause;
    private final long slackNanos;
    private final Runnable timeOut;

    /** The reasons for which a thread waits. */
    public enum Cause {
        BUSY_LOOP,
        /** The thread keeps waking from short waits without anything to do; see {@link IdleTurns}. */
        IDLE_LOOP,
        SLEEP,
        /** The thread waits for a slow disk. */
        SYNC,
        /** The thread waits for something else, but only for a limited time. */
        TIMEOUT
    }

    /**
     * The reason for a wait, and its precision.
     *
     * @param slackNanos see {@link Timer#slackNanos}
     */
    public record Terms(Cause cause, long slackNanos) {}

    public WakeUp(Endpoint owner, long deadlineNanos, Terms terms, Runnable timeOut) {
        super(owner, deadlineNanos);
        cause = terms.cause;
        slackNanos = terms.slackNanos;
        this.timeOut = timeOut;
    }

    @Override
    public boolean isIdleTurn() {
        return cause == Cause.IDLE_LOOP;
    }

    @Override
    protected long slackNanos() {
        return slackNanos;
    }

    @Override
    public boolean isInternal() {
        return cause == Cause.BUSY_LOOP;
    }

    @Override
    protected Optional<String> work() {
        return switch (cause) {
            case SLEEP -> Optional.of("the end of a thread's sleep");
            case SYNC -> Optional.of("the end of a slow sync");
            case BUSY_LOOP, IDLE_LOOP, TIMEOUT -> Optional.empty();
        };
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
