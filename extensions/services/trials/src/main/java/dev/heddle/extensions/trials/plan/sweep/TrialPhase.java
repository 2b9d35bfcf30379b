package dev.heddle.extensions.trials.plan.sweep;

import dev.heddle.extensions.trials.fault.SlowPeerStages;
import dev.heddle.extensions.trials.plan.sweep.SweepContext.Deadline;
import dev.heddle.extensions.trials.plan.sweep.SweepContext.Span;
import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.run.routine.Routine;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.support.Initializer;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.delivery.SimulatedTime;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The routine that sends a trial's requests, injects its faults, and waits until the system is quiet again. After a
 * fresh start, it repeats the survey exactly until the first fault, so that fault is certain to find its call.
 */
final class TrialPhase implements Routine {
    /** The ways in which a phase ends. Each phase is given one, and may also end in those that follow it. */
    enum PhaseEnd {
        /** There have been no new calls for a while. This needs no survey. */
        NO_NEW_CALLS,
        /** The system is briefly idle, and has no work left. Late calls and timers are left to a later phase. */
        SETTLED,
        /** The system has been idle for longer than between any two surveyed calls, and no retry is due. */
        QUIET,
        /** The time or the deliveries are used up. */
        LIMIT
    }

    /** @param requests returns the request with the given 0-based number, or null if it cannot be sent */
    record Script(FaultTrial trial, IntFunction<@Nullable Action> requests, PhaseEnd earliestEnd) {}

    final Observations seen;
    int injected;

    private final SweepContext context;
    private final World world;
    private final FaultTrial trial;
    private final IntFunction<@Nullable Action> requests;
    private final List<PendingFault> faults;
    private final PhaseEnd earliestEnd;
    private final boolean fresh;

    private boolean hasBegun;
    private Deadline end;
    private Deadline nextRequest;
    private int plannedRequests;
    private long steps;
    private long lastOpenStep;
    private long earliestNanos;
    private long roundEndNanos;
    private long expectedNanos;
    private boolean awaitsRetries;
    private PhaseEnd ended = PhaseEnd.LIMIT;
    /** The due times of the timers that may start a retry after this phase. */
    private List<Long> laterRetryNanos = List.of();

    TrialPhase(SweepContext context, Baseline baseline, Script script) {
        this.context = context;
        trial = script.trial;
        requests = script.requests;
        earliestEnd = script.earliestEnd;
        plannedRequests = trial.requests();
        world = context.world();
        fresh = world.nodeSet().isBooting();
        lastOpenStep = context.coordinator().target().newReadiness().isEmpty() ? 0 : -1;
        seen = new Observations(context, baseline);
        faults = trial.faults().stream().map(fault -> new PendingFault(fault, context)).toList();
        world.port().calls().listen(this::see, earliestEnd == PhaseEnd.LIMIT);
    }

    private void see(Call call) {
        Sighting sighting = new Sighting(call, world.nowNanos(), lastOpenStep, seen.requests,
                injected == 0 ? Optional.empty() : faults.get(0).recoveryThatCauses(call, seen.baseline));
        seen.add(sighting);
        if (seen.requests >= trial.requests()) {
            faults.forEach(pending -> pending.see(sighting));
        }
    }

    /** Sets the time span of this phase. The system must be ready. */
    @Initializer
    void begin(long nanos, Deadline latestEnd) {
        assert !hasBegun : "a phase begins twice";
        hasBegun = true;
        if (fresh || !faults.isEmpty()) {
            end = latestEnd;
        } else {
            // Without a fault, a system that takes much longer than in the survey is left to the recovery phase.
            long usualNanos = seen.baseline.longestReactionNanos + seen.baseline.longestGapNanos;
            long patienceNanos = usualNanos + context.nanos(Span.OUTAGE);
            end = new Deadline(Math.min(latestEnd.nanos(), nanos + patienceNanos), latestEnd.deliveries());
        }
        roundEndNanos = end.nanos();
        earliestNanos = nanos;
        nextRequest = context.after(fresh ? Span.OUTAGE : Span.GAP, nanos);
        seen.begin(nanos);
    }

    /** Begins at the end of an earlier phase in the same round, and waits for its retries too. */
    void follow(TrialPhase earlier) {
        long nanos = earlier.seen.endNanos;
        begin(nanos, context.roundFrom(nanos));
        nextRequest = new Deadline(nanos, Long.MAX_VALUE);
        seen.inheritTimers(earlier.seen);
        awaitsRetries = earlier.awaitsRetries;
    }

    /** Returns the next action, or null if the phase is over at {@link Observations#endNanos}. */
    @Override
    public @Nullable Action next() {
        seen.update(world);
        faults.forEach(pending -> pending.stages().ifPresent(SlowPeerStages::update));
        steps++;
        long nowNanos = Math.max(earliestNanos, world.nowNanos());
        long nextNanos = world.time().nextNanos();
        if (nowNanos >= nextNanos) {
            return world.time().next();
        }
        lastOpenStep = steps;
        long limitNanos = Math.min(nextNanos, end.dueNanos(world));
        Action action = nowNanos < limitNanos ? perturbation(nowNanos, limitNanos) : null;
        if (action != null) {
            return action;
        }
        assert seen.requests <= plannedRequests : "a phase has sent more requests than it has planned";
        boolean sentAll = seen.requests == plannedRequests;
        if (earliestEnd == PhaseEnd.NO_NEW_CALLS && noNewCallsNanos() < limitNanos && sentAll) {
            return endAt(noNewCallsNanos(), PhaseEnd.NO_NEW_CALLS);
        }
        if (earliestEnd == PhaseEnd.SETTLED && settledNanos() < limitNanos && isSettled()) {
            return endAt(settledNanos(), PhaseEnd.SETTLED);
        }
        if (awaitsRetries && seen.quietNanos() < limitNanos) {
            awaitReactionTo(seen.retryNanos(roundEndNanos).max().orElse(0));
        }
        if (seen.quietNanos() < Math.min(nextNanos, end.dueNanos(world)) && isOver()) {
            return endAt(seen.quietNanos(), PhaseEnd.QUIET);
        }
        return end.dueNanos(world) < nextNanos ? endAt(end.dueNanos(world), PhaseEnd.LIMIT) : world.time().next();
    }

    /** Ends the phase, and returns the null that says so. */
    private @Nullable Action endAt(long nanos, PhaseEnd reason) {
        long nowNanos = Math.max(earliestNanos, world.nowNanos());
        seen.endNanos = soon(Math.max(nowNanos, nanos), world.time().nextNanos());
        ended = reason;
        laterRetryNanos = seen.retryNanos(0).boxed().toList();
        world.port().calls().stopListening();
        return null;
    }

    private long noNewCallsNanos() {
        return Math.max(seen.lastNewsNanos, seen.lastRequestNanos) + context.nanos(Span.CALM);
    }

    /** Returns the earliest time at which the system is settled. After a fault, short timers may start a retry. */
    private long settledNanos() {
        return seen.idleNanos(Span.GAP) + (injected == 0 ? 0 : context.nanos(Span.CALM));
    }

    /** Returns true if a fault awaits a call that is not part of a request's handling. */
    private boolean callMayStillCome() {
        return injected < faults.size() && trial.faults().get(injected).row().site().id().request().isEmpty();
    }

    private boolean isSettled() {
        if (callMayStillCome() || seen.lacksReply() || !isOver()) {
            return false;
        }
        if (faults.isEmpty() && seen.sawError) {
            return false;
        }
        long soonNanos = seen.idleNanos(Span.OUTAGE);
        if (injected > 0 && seen.retryNanos(0).anyMatch(dueNanos -> dueNanos < soonNanos)) {
            return false;
        }
        return context.coordinator().isSettled();
    }

    /** Returns a request, repair or fault that is due between the given times, or null. */
    private @Nullable Action perturbation(long fromNanos, long limitNanos) {
        while (seen.requests < plannedRequests && requestNanos() < limitNanos) {
            long nanos = soon(Math.max(fromNanos, requestNanos()), limitNanos);
            Action request = requests.apply(seen.requests);
            seen.requested(nanos);
            planAfterRequest(nanos);
            if (request != null) {
                return at(nanos, request);
            }
        }
        for (PendingFault pending : faults) {
            if (pending.repairNanos() < limitNanos) {
                return at(soon(Math.max(fromNanos, pending.repairNanos()), limitNanos), pending.repair());
            }
            Optional<SlowPeerStages> stages = pending.stages().filter(slowness -> slowness.dueNanos() < limitNanos);
            if (stages.isPresent()) {
                return nextSlowness(stages.get(), soon(Math.max(fromNanos, stages.get().dueNanos()), limitNanos));
            }
        }
        return injected < faults.size() ? fault(fromNanos, limitNanos) : null;
    }

    private Action nextSlowness(SlowPeerStages stages, long nanos) {
        Action fault = stages.next();
        awaitReactionTo(stages.dueNanos());
        return at(nanos, fault);
    }

    private void planAfterRequest(long nanos) {
        if (seen.requests % trial.sequence().burst() != 0) {
            nextRequest = new Deadline(nanos, Long.MAX_VALUE);
            return;
        }
        // A survey's first request gets time of its own, so that the trials at its later calls need no other request.
        nextRequest = context.after(fresh && seen.requests == 1 ? Span.CALM : Span.GAP, nanos);
        if (fresh && context.allowsLongRounds()) {
            // The last request gets as much time as the first.
            end = new Deadline(Math.max(end.nanos(), roundEndNanos + nanos - seen.firstRequestNanos), end.deliveries());
        }
    }

    private @Nullable Action fault(long fromNanos, long limitNanos) {
        FaultTrial.PlannedFault plan = trial.faults().get(injected);
        long startNanos = fromNanos;
        if (plan.injection().moment() == CallFault.Moment.STEP) {
            // A fault that began long before a timer's step could be over by then.
            startNanos = Math.max(fromNanos, limitNanos - SimulatedTime.STALL_NANOS);
        }
        long nanos = soon(startNanos, limitNanos);
        Optional<Action> fault = faults.get(injected).injectBefore(steps, nanos);
        if (fault.isEmpty()) {
            return null;
        }
        if (plan.isOvertaken()) {
            plannedRequests += plan.overtakingRequests(context);
            nextRequest = context.after(Span.GAP, nanos);
        }
        faults.subList(0, injected).forEach(earlier -> earlier.repairSoon(nanos));
        awaitReactionTo(faults.get(injected).noticedNanos());
        injected++;
        awaitsRetries = true;
        return at(nanos, fault.get());
    }

    /** Keeps the phase open beyond an expected event, and beyond the length of a round if the scenario allows that. */
    private void awaitReactionTo(long nanos) {
        seen.activeUntil(nanos);
        expectedNanos = Math.max(expectedNanos, nanos);
        if (context.allowsRounds() && nanos < earliestNanos + 2 * context.nanos(Span.BACKOFF)) {
            end = new Deadline(Math.max(end.nanos(), nanos + 2 * context.nanos(Span.OUTAGE)), end.deliveries());
        }
    }

    /** Returns the time of the next request. The first one waits until the startup makes no new calls. */
    private long requestNanos() {
        long plannedNanos = nextRequest.dueNanos(world);
        boolean isFirstAfterStart = fresh && seen.requests == 0;
        if (!isFirstAfterStart) {
            return plannedNanos;
        }
        long calmNanos = seen.lastNewsNanos + context.nanos(Span.CALM);
        boolean becomesCalm = calmNanos < world.time().nextNanos() && world.isServing() && seen.open.isEmpty();
        return becomesCalm ? Math.min(calmNanos, plannedNanos) : plannedNanos;
    }

    /** Returns true if there is no more reason to wait. After other trials, a call that has not come is given up. */
    private boolean isOver() {
        if (earliestEnd == PhaseEnd.LIMIT || seen.requests < plannedRequests) {
            return false;
        }
        if (fresh && injected < faults.size()) {
            return false;
        }
        return !seen.awaitsMore() && world.isServing();
    }

    /** Returns a round time shortly after the given one. */
    private long soon(long nanos, long limitNanos) {
        return SimulatedTime.roundest(nanos, Math.min(limitNanos, nanos + context.nanos(Span.GAP) / 2));
    }

    private Action at(long nanos, Action action) {
        seen.activeUntil(nanos);
        return new Intervention(nanos - World.EPOCH_NANOS, action);
    }

    /** Returns true if a timer of this phase seems to have repeated its failed call in a later phase. */
    boolean isRetriedIn(TrialPhase later) {
        if (injected == 0 || ended != PhaseEnd.SETTLED) {
            return false;
        }
        CallId.Route failed = trial.faults().get(injected - 1).row().site().id().route();
        return later.seen.calls.stream().filter(call -> call.site().id().route().equals(failed))
                .filter(call -> !seen.baseline.polls.contains(call.site()))
                .filter(this::followsRetryTimer).anyMatch(call -> !belongsToLaterRequest(call.call()));
    }

    private boolean belongsToLaterRequest(Call call) {
        return !call.site().id().request().isEmpty()
                && seen.calls.stream().noneMatch(own -> own.call().cause().equals(call.cause()));
    }

    private boolean followsRetryTimer(Sighting call) {
        return laterRetryNanos.stream()
                .anyMatch(dueNanos -> dueNanos <= call.nanos() && call.nanos() < dueNanos + context.nanos(Span.GAP));
    }

    PhaseEnd ended() {
        return ended;
    }

    /** Returns the trial's status if no property is violated. Call it before the recovery phase clears the faults. */
    TrialStatus status() {
        if (injected < faults.size()) {
            return TrialStatus.NOT_REACHED;
        } else if (injected > 0 && !faults.get(injected - 1).injection().hadEffect()) {
            return TrialStatus.NO_EFFECT;
        }
        boolean sawReaction = expectedNanos <= end.nanos() && !seen.awaitsReply();
        return ended != PhaseEnd.LIMIT || sawReaction ? TrialStatus.PASSED : TrialStatus.UNDECIDED;
    }

    /** Returns the faults that have been injected, as in a schedule. */
    String events() {
        return faults.stream().limit(injected).map(pending -> pending.injection().line())
                .collect(Collectors.joining("; "));
    }
}
