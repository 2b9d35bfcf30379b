package dev.heddle.harness.search.sweep;

import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.search.sweep.Matrix.CellStatus;
import dev.heddle.harness.search.sweep.SweepContext.Deadline;
import dev.heddle.harness.search.sweep.SweepContext.Span;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.delivery.SimulatedTime;
import dev.heddle.harness.world.host.NodeProcess;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * The strategy that sends a trial's requests, injects its faults, and waits until the system is quiet again. After a
 * fresh start, it repeats the survey exactly until the first fault, so that fault is certain to find its call.
 */
final class TrialPhase {
    final Observations seen;
    int injected;

    private final SweepContext context;
    private final World world;
    private final FaultTrial trial;
    private final IntFunction<Action> requests;
    private final List<Injector> injectors;
    private final boolean fresh;

    private Deadline end;
    private Deadline nextRequest;
    private int plannedRequests;
    private long steps;
    private long lastOpenStep;
    private long earliestNanos;
    private long roundEndNanos;
    private long expectedNanos;
    private boolean quiet;

    /** @param requests returns the request with the given 0-based number, or null if it cannot be sent */
    TrialPhase(SweepContext context, Baseline baseline, FaultTrial trial, IntFunction<Action> requests) {
        this.context = context;
        this.trial = trial;
        this.requests = requests;
        plannedRequests = trial.requests();
        world = context.world();
        fresh = world.nodeSet().isBooting();
        lastOpenStep = context.coordinator().target().newReadiness() == null ? 0 : -1;
        seen = new Observations(context, baseline);
        injectors = trial.faults().stream().map(fault -> new Injector(fault, context)).toList();
        world.port().calls().listen(this::see, isSurvey());
    }

    private boolean isSurvey() {
        return fresh && injectors.isEmpty();
    }

    private void see(Call call) {
        Sighting sighting = new Sighting(call, world.nowNanos(), lastOpenStep, seen.requests,
                injected == 0 ? null : injectors.get(0).recoveryThatCauses(call, seen.baseline));
        seen.add(sighting);
        if (seen.requests >= trial.requests()) {
            injectors.forEach(injector -> injector.see(sighting));
        }
    }

    /** Sets the time span of this phase. The system must be ready. */
    void begin(long nanos, Deadline latestEnd) {
        // Without a fault, a system that takes much longer than in the survey is left to the recovery phase.
        long usualNanos = nanos + seen.baseline.longestReactionNanos + context.nanos(Span.OUTAGE);
        end = fresh || !injectors.isEmpty() ? latestEnd
                : new Deadline(Math.min(latestEnd.nanos(), usualNanos + seen.baseline.longestGapNanos),
                        latestEnd.deliveries());
        roundEndNanos = end.nanos();
        earliestNanos = nanos;
        nextRequest = context.after(fresh ? Span.OUTAGE : Span.GAP, nanos);
        seen.begin(nanos);
    }

    boolean hasBegun() {
        return end != null;
    }

    /** Returns the next action, or null if the phase is over at {@link Observations#endNanos}. */
    Action choose() {
        seen.update(world);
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
        if (injected > 0 && seen.quietNanos() < limitNanos) {
            awaitReactionTo(seen.retryNanos(roundEndNanos));
        }
        quiet = seen.quietNanos() < Math.min(nextNanos, end.dueNanos(world)) && isOver();
        long overNanos = quiet ? seen.quietNanos() : end.dueNanos(world);
        if (overNanos >= nextNanos) {
            return world.time().next();
        }
        seen.endNanos = soon(Math.max(nowNanos, overNanos), nextNanos);
        world.port().calls().stopListening();
        return null;
    }

    /** Returns a request, repair or fault that is due between the given times, or null. */
    private Action perturbation(long fromNanos, long limitNanos) {
        while (seen.requests < plannedRequests && requestNanos() < limitNanos) {
            long nanos = soon(Math.max(fromNanos, requestNanos()), limitNanos);
            Action request = requests.apply(seen.requests);
            seen.requested(nanos);
            nextRequest = context.after(Span.GAP, nanos);
            if (request != null) {
                return at(nanos, request);
            }
        }
        for (Injector injector : injectors) {
            if (injector.repairNanos() < limitNanos) {
                return at(soon(Math.max(fromNanos, injector.repairNanos()), limitNanos), injector.repair());
            }
        }
        return injected < injectors.size() ? fault(fromNanos, limitNanos) : null;
    }

    private Action fault(long fromNanos, long limitNanos) {
        // A fault that began long before a timer's step could be over by then.
        long nanos = soon(trial.faults().get(injected).injection().moment() == CallFault.Moment.STEP
                ? Math.max(fromNanos, limitNanos - SimulatedTime.STALL_NANOS) : fromNanos, limitNanos);
        Action fault = injectors.get(injected).injectBefore(steps, nanos);
        if (fault == null) {
            return null;
        }
        if (trial.faults().get(injected).isOvertaken()) {
            plannedRequests += context.checkRequests();
            nextRequest = context.after(Span.GAP, nanos);
        }
        injectors.subList(0, injected).forEach(earlier -> earlier.repairSoon(nanos));
        awaitReactionTo(injectors.get(injected++).noticedNanos());
        return at(nanos, fault);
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
        long calmNanos = seen.lastNewsNanos + context.nanos(Span.CALM);
        return fresh && seen.requests == 0 && calmNanos < world.time().nextNanos()
                && allServe() && seen.open.isEmpty()
                        ? Math.min(calmNanos, nextRequest.dueNanos(world))
                        : nextRequest.dueNanos(world);
    }

    /** Returns true if there is no more reason to wait. After other trials, a call that has not come is given up. */
    private boolean isOver() {
        return !isSurvey() && seen.requests == plannedRequests && (!fresh || injected == injectors.size())
                && allServe() && !seen.awaitsMore();
    }

    private boolean allServe() {
        return world.nodes().stream().allMatch(
                node -> node.isServer() || !(node.handle() instanceof NodeProcess process) || process.isServing());
    }

    /** Returns a round time shortly after the given one. */
    private long soon(long nanos, long limitNanos) {
        return SimulatedTime.roundest(nanos, Math.min(limitNanos, nanos + context.nanos(Span.GAP) / 2));
    }

    private Action at(long nanos, Action action) {
        seen.activeUntil(nanos);
        return new Intervention(nanos - World.EPOCH_NANOS, action);
    }

    /** Returns false if the phase was ended by its limits. */
    boolean endedQuietly() {
        return quiet;
    }

    /** Returns the trial's status if no property is violated. Call it before the recovery phase clears the faults. */
    CellStatus status() {
        if (injected < injectors.size()) {
            return CellStatus.NOT_REACHED;
        } else if (injected > 0 && !injectors.get(injected - 1).hadEffect()) {
            return CellStatus.NO_EFFECT;
        }
        return quiet || expectedNanos <= end.nanos() && !seen.awaitsReply() ? CellStatus.PASSED : CellStatus.UNDECIDED;
    }

    /** Returns the faults that have been injected, as in a schedule. */
    String events() {
        return injectors.stream().limit(injected).map(Injector::line).collect(Collectors.joining("; "));
    }
}
