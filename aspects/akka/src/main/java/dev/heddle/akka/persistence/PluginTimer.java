package dev.heddle.akka.persistence;

import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Timer;

/** A timer that the real plugin would have, and that the application does not see. */
final class PluginTimer extends Timer {
    private final Kind kind;
    private final Runnable action;

    enum Kind {
        /** The end of the wait for a request. */
        TIMEOUT,
        /** The next renewal of a lease. */
        HEARTBEAT
    }

    PluginTimer(Kind kind, Endpoint owner, long deadlineNanos, Runnable action) {
        super(owner, deadlineNanos);
        this.kind = kind;
        this.action = action;
    }

    @Override
    public boolean isInternal() {
        return true;
    }

    @Override
    public boolean isPeriodic() {
        return kind == Kind.HEARTBEAT;
    }

    @Override
    protected void perform() {
        action.run();
    }

    @Override
    protected String describe() {
        return kind == Kind.HEARTBEAT ? "lease-heartbeat" : "call-timeout";
    }
}
