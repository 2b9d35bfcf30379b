package dev.heddle.akka;

import akka.actor.Cancellable;
import dev.heddle.harness.world.Endpoint;

/** A periodic timer, which arms a new {@link AkkaTimer} for each firing. */
final class PeriodicTimer implements Cancellable {
    private final SystemController controller;
    private final TimerJob job;
    private final long periodNanos;
    private final boolean fixedRate;
    private AkkaTimer next;
    private boolean cancelled;

    /**
     * @param fixedRate true to count periods from the last deadline, false to count them from the last firing
     */
    PeriodicTimer(SystemController controller, TimerJob job, long periodNanos, boolean fixedRate) {
        this.controller = controller;
        this.job = job;
        this.periodNanos = periodNanos;
        this.fixedRate = fixedRate;
    }

    /** Arms the successor of a timer that has fired. */
    void arm(AkkaTimer fired) {
        long from = fixedRate ? fired.deadlineNanos() : controller.port().nowNanos();
        arm(fired.owner(), from + periodNanos);
    }

    /** Arms the timer for one firing. */
    void arm(Endpoint owner, long deadlineNanos) {
        next = new AkkaTimer(controller, owner, deadlineNanos, job, this);
        controller.port().arm(next);
    }

    @Override
    public boolean cancel() {
        boolean first = !cancelled;
        cancelled = true;
        next.cancel();
        return first;
    }

    @Override
    public boolean isCancelled() {
        return cancelled;
    }
}
