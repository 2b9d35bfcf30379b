package dev.heddle.akka.timer;

import akka.actor.Cancellable;
import dev.heddle.akka.actor.Activity;
import dev.heddle.akka.actor.ControlledDispatcher;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.schedule.event.TimerKind;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Timer;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.jvm.pool.Pool;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.Carrier;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import scala.concurrent.ExecutionContext;

/** An armed timer on a node. */
final class AkkaTimer extends Timer implements Cancellable {
    private static final Pattern STARTS = Pattern.compile("(start\\w*Timer|schedule|setTimer).*");

    /** The application line that started the timer, if notes are enabled. */
    Note.Site origin = Note.Site.NONE;

    private final Plan plan;
    /** Arms the next firing of a periodic timer; null for other timers. */
    private final Runnable rearm;
    /** The pool that runs the job, or null if another executor does. */
    private final Pool pool;
    private boolean cancelled;

    /**
     * The work that a timer performs.
     *
     * @param executor the executor that the job was scheduled on
     * @param open returns false once the scheduler has been shut down
     */
    record Plan(SimulatedProcess process, TimerJob job, ExecutionContext executor, BooleanSupplier open) {}

    /** @param deadlineNanos a reading of the node's monotonic clock */
    AkkaTimer(Plan plan, Endpoint owner, long deadlineNanos, Runnable rearm) {
        super(owner, owner.node().clock().trueNanos(deadlineNanos));
        this.plan = plan;
        this.rearm = rearm;
        pool = plan.executor instanceof ControlledDispatcher own ? own.threads().pool(plan.process) : null;
    }

    /**
     * Returns false if the job goes to a pool with several threads. Akka submits the jobs of one tick in order, but
     * such a pool may run them in any order.
     */
    @Override
    protected boolean isExact() {
        return pool == null || pool.kind().size() == 1;
    }

    @Override
    protected boolean followsNodeClock() {
        return true;
    }

    @Override
    protected void perform() {
        if (!plan.open.getAsBoolean()) {
            return;
        }
        if (isPeriodic()) {
            rearm.run();
        }
        if (pool != null && pool.hasFreeThread()) {
            pool.runNow(owner(), Activity.passingOn(this, plan.job));
        } else {
            plan.process.run(owner(), Activity.passingOn(this, () -> plan.executor.execute(plan.job)));
        }
    }

    @Override
    public boolean outlivesCancelling() {
        return plan.job.outlivesCancelling();
    }

    @Override
    protected String describe() {
        return plan.job.name().get();
    }

    @Override
    protected Optional<String> work() {
        // The name may come from a message's toString.
        return Optional.of(plan.process.observe(this::kind)).filter(kind -> !kind.equals(TimerKind.ASK_TIMEOUT.label()))
                .map(kind -> kind.isEmpty() ? "a timer without a name" : kind);
    }

    @Override
    public boolean cancel() {
        boolean done = plan.process.jvm().port().cancel(this);
        if (!done) {
            return false;
        }
        cancelled = true;
        boolean isStartedByApplication = origin != Note.Site.NONE && STARTS.matcher(origin.callee()).matches();
        if (isStartedByApplication) {
            noteCancellation(plan.process.jvm().port().log().notes());
        } else if (StepNotes.current() != null && isReceiveTimeout()) {
            StepNotes.note(Note.Kind.ACTION, () -> Clause.of(Clause.Type.RESET_TIMEOUT, "resets its receive timeout"));
        }
        return true;
    }

    private boolean isReceiveTimeout() {
        return !isInternal() && Carrier.withoutEffect(this::toEvent) instanceof Fire fire
                && fire.kind() == TimerKind.RECEIVE_TIMEOUT;
    }

    /** Records who cancels the timer: the application, or Akka when the actor stops or restarts. */
    private void noteCancellation(StepNotes notes) {
        Note.Site site = notes.site();
        String name = Carrier.withoutEffect(plan.job.name());
        notes.add(Note.Kind.SETBACK, describeCancellation(name, site), "", site);
    }

    private Clause describeCancellation(String name, Note.Site site) {
        boolean byAkka = site.location().isEmpty();
        if (byAkka) {
            String loses = isPeriodic() ? "loses the periodic" : "loses the";
            return Clause.of(Clause.Type.CANCEL_TIMER, loses + " timer %s (set at %s)", name, origin.location());
        }
        String action = STARTS.matcher(site.callee()).matches() ? "replaces the pending" : "cancels the";
        return Clause.of(Clause.Type.CANCEL_TIMER, action + " timer %s", name);
    }

    @Override
    public boolean isCancelled() {
        return cancelled;
    }

    @Override
    public boolean isPeriodic() {
        return rearm != null;
    }
}
