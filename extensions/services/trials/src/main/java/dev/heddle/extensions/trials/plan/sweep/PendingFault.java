package dev.heddle.extensions.trials.plan.sweep;

import dev.heddle.extensions.trials.fault.CallInjection;
import dev.heddle.extensions.trials.fault.SlowPeerStages;
import dev.heddle.extensions.trials.plan.sweep.FaultTrial.PlannedFault;
import dev.heddle.extensions.trials.plan.sweep.SweepContext.Deadline;
import dev.heddle.extensions.trials.plan.sweep.SweepContext.Span;
import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.inject.fault.CallFault.Moment;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.search.ledger.Matrix.Stage;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.call.CallSite;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The life of one planned fault in an execution: it waits for its call, is injected, and is repaired. */
final class PendingFault {
    private final PlannedFault plan;
    private final SweepContext context;
    private final World world;
    private final CallInjection injection;
    /** The calls from the planned site. */
    private final List<Call> calls = new ArrayList<>();

    /** The time from the injection until the system has noticed the fault. */
    private long outageNanos;

    private Optional<Deadline> repairDue = Optional.empty();
    /** The faults that follow the injected one, if the peer stays slow. */
    private Optional<SlowPeerStages> stages = Optional.empty();

    PendingFault(PlannedFault plan, SweepContext context) {
        this.plan = plan;
        this.context = context;
        world = context.world();
        injection = new CallInjection(world, plan.fault(), plan.injection(), plan.answered());
    }

    void see(Sighting seen) {
        stages.ifPresent(slowness -> slowness.see(seen.call()));
        Stage stage = plan.row().stage();
        boolean hasCause = !stage.isRecovery() || seen.recovery().equals(Optional.of(stage));
        if (seen.siteIn(stage).equals(plan.row().site()) && hasCause) {
            calls.add(seen.call());
            injection.aimAt(seen.call());
        }
    }

    /** Returns the fault if it belongs before the next step, which has the given number. */
    Optional<Action> injectBefore(long step, long nanos) {
        Optional<Action> fault = plan.injection().moment() == Moment.STEP ? atStep(step, nanos) : atDueCall(nanos);
        if (fault.isEmpty()) {
            return fault;
        }
        repairDue = Optional.of(new Deadline(nanos + outageNanos, context.after(Span.OUTAGE, nanos).deliveries()));
        if (plan.fault() == CallFault.STAYS_SLOW) {
            stages = Optional.of(injection.slownessInStages(Duration.ofNanos(context.nanos(Span.SLOWNESS))));
        }
        return fault;
    }

    private Optional<Action> atStep(long step, long nanos) {
        if (step != plan.step()) {
            return Optional.empty();
        }
        return injection.injectBeforeStep(plan.parties(), planOutage(plan.parties(), nanos));
    }

    private Optional<Action> atDueCall(long nanos) {
        Optional<Call> due = calls.stream().filter(injection::isDue).findFirst();
        if (due.isPresent() && !due.get().isReplyToClient()) {
            // If the fault is not possible now, it waits for a later call.
            calls.retainAll(List.of(due.get()));
        }
        return due.flatMap(call -> injection.inject(call, planOutage(call.parties(), nanos)));
    }

    /** Sets the length of the outage, which must outlast the caller's session, and returns the fault's period. */
    private CallInjection.Period planOutage(Call.Parties parties, long nanos) {
        long sessionNanos = world.port().calls().sessionNanos(world.requireNode(parties.caller()));
        outageNanos = Math.max(
                context.nanos(Span.OUTAGE), plan.fault().isSlow() ? 0 : sessionNanos + context.nanos(Span.CALM));
        // The duration of a pause is part of the fault, and scenarios need to tolerate at most a minute.
        return new CallInjection.Period(nanos, Duration.ofNanos(Math.min(outageNanos, 2 * context.nanos(Span.OUTAGE))));
    }

    /** Returns the faults that are still to follow the injected one. */
    Optional<SlowPeerStages> stages() {
        return stages.filter(SlowPeerStages::hasNext);
    }

    /** Returns the action that ends the fault, unless none is needed or the user has turned it off. */
    private Optional<ExternalAction> repairAction() {
        boolean isAllowed =
                plan.fault().restartsNode() ? context.settings().restarts() : context.settings().allows("heal");
        return isAllowed ? injection.repair() : Optional.empty();
    }

    /** Returns the time of the repair, or {@link Long#MAX_VALUE} if none is to come. */
    long repairNanos() {
        return repairDue.filter(any -> repairAction().isPresent()).map(due -> due.dueNanos(world))
                .orElse(Long.MAX_VALUE);
    }

    /** Returns the repair that is due. */
    ExternalAction repair() {
        repairDue = Optional.empty();
        return repairAction().orElseThrow();
    }

    /** Moves an outstanding repair forward, so that the system recovers while a second fault is in effect. */
    void repairSoon(long nanos) {
        repairDue = repairDue.map(later -> context.after(Span.GAP, nanos));
    }

    /** Returns the time by which the system has noticed the injected fault. */
    long noticedNanos() {
        boolean instant = plan.fault().isError() && repairAction().isEmpty();
        return injection.injectedNanos() + (instant ? 0 : outageNanos);
    }

    /** Returns the stage of recovery from the injected fault that has caused a call, or empty for an ordinary call. */
    Optional<Stage> recoveryThatCauses(Call call, Baseline baseline) {
        if (call.isReplyToClient()) {
            // Only a restart shows whether the reply ignores a failed write.
            boolean hasFailedWrite = plan.parties().write() != null && plan.fault().isError();
            return hasFailedWrite ? Optional.of(Stage.RETRY) : Optional.empty();
        }
        CallSite site = call.site().general();
        boolean isSoonAfterFault = world.nowNanos() < injection.injectedNanos() + context.nanos(Span.GAP);
        if (isSoonAfterFault && baseline.knows(site) && !call.parties().caller().equals(injection.caller())) {
            // Other nodes may be about to make the same calls anyway.
            return Optional.empty();
        }
        boolean repeatsAnyway = plan.row().stage() == Stage.POLL || plan.isOvertaken();
        boolean isRetry = site.equals(plan.row().site().general()) && !repeatsAnyway && !calls.isEmpty();
        if (!isRetry && !baseline.isUnusual(site)) {
            return Optional.empty();
        }
        if (injection.isVictimDown()) {
            return Optional.of(Stage.FAILOVER);
        }
        return Optional.of(injection.hasVictimRestarted() ? Stage.RESTART : Stage.RETRY);
    }

    CallInjection injection() {
        return injection;
    }
}
