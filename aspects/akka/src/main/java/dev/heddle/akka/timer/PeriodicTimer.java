package dev.heddle.akka.timer;

import akka.actor.Cancellable;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.log.Note;
import java.util.function.LongUnaryOperator;

/** A periodic timer, which arms a new {@link AkkaTimer} for each firing. */
final class PeriodicTimer implements Cancellable {
    private final AkkaTimer.Plan plan;
    private final LongUnaryOperator nextDeadline;
    private final Note.Site origin;
    private AkkaTimer next;
    private boolean cancelled;

    /** @param nextDeadline returns the time of the next firing, given the number of firings so far */
    PeriodicTimer(AkkaTimer.Plan plan, LongUnaryOperator nextDeadline) {
        this.plan = plan;
        this.nextDeadline = nextDeadline;
        origin = plan.process().jvm().port().log().notes().site();
    }

    /** Arms the timer for one firing. */
    void arm(Endpoint owner, long firings) {
        next = new AkkaTimer(plan, owner, nextDeadline.applyAsLong(firings), () -> {
            if (!cancelled && !plan.job().isReceiverTerminated()) {
                arm(owner, firings + 1);
            }
        });
        next.origin = origin;
        plan.process().jvm().port().arm(next);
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

    boolean isRunning() {
        return next.armed() && !plan.job().isReceiverTerminated();
    }
}
