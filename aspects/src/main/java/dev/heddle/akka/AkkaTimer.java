package dev.heddle.akka;

import akka.actor.Cancellable;
import dev.heddle.harness.world.Endpoint;
import dev.heddle.harness.world.Timer;

/** An armed timer of a node. */
final class AkkaTimer extends Timer implements Cancellable {
    private final SystemController controller;
    private final TimerJob job;
    private final PeriodicTimer periodic;
    private boolean cancelled;

    /**
     * @param periodic arms the next timer when this timer fires, or null
     */
    AkkaTimer(SystemController controller, Endpoint owner, long deadlineNanos, TimerJob job, PeriodicTimer periodic) {
        super(owner, deadlineNanos);
        this.controller = controller;
        this.job = job;
        this.periodic = periodic;
    }

    @Override
    protected void perform() {
        if (periodic != null && !periodic.isCancelled() && !job.isReceiverTerminated()) {
            periodic.arm(this);
        }
        controller.fire(owner().node(), job);
    }

    @Override
    protected boolean outlivesCancelling() {
        return job.outlivesCancelling();
    }

    @Override
    protected String describe() {
        return job.text();
    }

    @Override
    public boolean cancel() {
        boolean done = controller.port().cancel(this);
        cancelled |= done;
        return done;
    }

    @Override
    public boolean isCancelled() {
        return cancelled;
    }
}
