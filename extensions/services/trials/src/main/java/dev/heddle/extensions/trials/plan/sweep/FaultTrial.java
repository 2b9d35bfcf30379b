package dev.heddle.extensions.trials.plan.sweep;

import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.inject.fault.CallFault.Injection;
import dev.heddle.harness.inject.fault.CallFault.Moment;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.Matrix.Row;
import dev.heddle.harness.search.ledger.Matrix.Stage;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.call.CallSite;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The plan for one cell of the matrix: some requests, and one or two faults. Workers share these plans, so they do not
 * refer to any execution.
 *
 * @param requests the number of requests that lead to the first fault's call
 * @param faults the faults in order; empty for a survey, which only records calls
 */
record FaultTrial(RequestSequence sequence, int requests, List<PlannedFault> faults) {
    /**
     * A fault at the next call from a site.
     *
     * @param answered true if the call has a reply
     * @param step the {@linkplain Sighting#step step} of the call, if the trial is the first in its execution
     * @param parties the call's participants in that case
     */
    record PlannedFault(
            Row row, CallFault fault, Injection injection, boolean answered, long step, Call.Parties parties) {
        /** Returns true if further requests are sent while this fault holds up its call. */
        boolean isOvertaken() {
            if (fault == CallFault.STAYS_SLOW) {
                return true;
            }
            boolean holdsUpCall = fault == CallFault.SLOW || crashesDependency();
            return holdsUpCall && row.stage() == Stage.REQUEST;
        }

        /** Returns the number of requests that are sent while this fault holds up its call. */
        int overtakingRequests(SweepContext context) {
            if (fault == CallFault.STAYS_SLOW) {
                return context.slownessRequests();
            }
            return crashesDependency() ? context.outageRequests() : context.checkRequests();
        }

        /** Returns true if a script can inject this fault too. */
        boolean fitsScript() {
            return !fault.needsFurtherRequests() && injection.moment().canBeAwaited(answered);
        }

        /** Returns true if the call stands for the reply to a client. */
        boolean hitsReplyToClient() {
            return !answered && parties.peer() == null && parties.write() == null;
        }

        /** Returns true if the fault kills another service, and not just one of the caller's replicas. */
        boolean crashesDependency() {
            return fault == CallFault.PEER_CRASH
                    && !CallId.areReplicas(parties.caller(), Objects.requireNonNull(parties.peer()));
        }

        private String words() {
            return "'" + fault.words() + "' at " + row.site().words()
                    + (row.source().isEmpty() ? "" : " (" + row.source() + ")");
        }
    }

    static FaultTrial withoutFaults(RequestSequence sequence, int requests) {
        return new FaultTrial(sequence, requests, List.of());
    }

    /** Returns this trial with one more fault, for each enabled way in which the given call can fail. */
    List<FaultTrial> extendedAt(Row row, Sighting seen, SweepContext context) {
        List<FaultTrial> trials = new ArrayList<>();
        boolean answered = seen.call().reply() != null;
        for (CallFault fault : CallFault.values()) {
            if (!suits(fault, row.stage(), seen)) {
                continue;
            }
            Optional<Injection> injection = fault.injection(seen.call(), context.world(), context.settings()::enables);
            if (injection.isPresent()) {
                trials.add(with(
                        new PlannedFault(row, fault, injection.get(), answered, seen.step(), seen.call().parties())));
            }
        }
        return trials;
    }

    private static boolean suits(CallFault fault, Stage stage, Sighting seen) {
        if (fault == CallFault.UPGRADE_AFTER) {
            // Like an orchestrator, the sweep upgrades only a healthy system.
            boolean isPollOfServingSystem = stage == Stage.POLL && seen.requests() > 0;
            return stage == Stage.REQUEST || isPollOfServingSystem;
        }
        if (fault == CallFault.STAYS_SLOW) {
            boolean isSteadyCall = stage == Stage.REQUEST || stage == Stage.POLL;
            return isSteadyCall && seen.call().service().isPresent();
        }
        return true;
    }

    private FaultTrial with(PlannedFault added) {
        return new FaultTrial(sequence, requests, Stream.concat(faults.stream(), Stream.of(added)).toList());
    }

    /** Returns the trials that add a second fault at each distinct call of this trial's recovery. */
    List<FaultTrial> secondFaults(List<Sighting> calls, SweepContext context) {
        DistinctCalls rows = new DistinctCalls();
        List<FaultTrial> trials = new ArrayList<>();
        for (Sighting seen : DistinctCalls.withFewMigrations(calls)) {
            if (seen.recovery().isEmpty()) {
                continue;
            }
            Optional<CallSite> newSite = rows.add(seen.recovery().get(), seen);
            if (newSite.isPresent()) {
                trials.addAll(extendedAt(new Row(seen.recovery().get(), 0, newSite.get(), ""), seen, context));
            }
        }
        return trials;
    }

    /**
     * Returns the trial's cell. It does not depend on an earlier fault, except that a slow failover races with the
     * return of the crashed node, and that a restart exposes a failed write. Both depend on how far the node had got.
     */
    Claim.CallFails id() {
        boolean races = last().row.stage() == Stage.FAILOVER && last().fault == CallFault.SLOW;
        boolean exposes = faults.size() > 1 && faults.get(0).parties.write() != null && faults.get(0).fault.isError();
        return new Claim.CallFails(last().row, last().fault,
                races || exposes ? "after call " + faults.get(0).row.position() : "");
    }

    PlannedFault last() {
        return faults.getLast();
    }

    FaultTrial withoutLast() {
        return new FaultTrial(sequence, requests, faults.subList(0, faults.size() - 1));
    }

    /** Returns this trial with a second fault that matches no step. */
    FaultTrial unreachable() {
        PlannedFault old = last();
        return new FaultTrial(sequence, requests, List.of(faults.get(0),
                new PlannedFault(old.row, old.fault, old.injection, old.answered, Long.MAX_VALUE, old.parties)));
    }

    /** Returns true if the trial must be the first in its execution. */
    boolean needsFreshStart() {
        return faults.stream().anyMatch(planned -> planned.row.stage() == Stage.STARTUP
                || planned.injection.moment() == Moment.STEP || planned.fault == CallFault.UPGRADE_AFTER);
    }

    /** Returns true if the trial may restart a node, and so erase the damage that earlier trials have done. */
    boolean disturbsNodes() {
        return !faults.stream().allMatch(planned -> planned.injection.hitsOnlyItsCall());
    }

    boolean isConcurrent() {
        return sequence.burst() > 1;
    }

    FaultTrial withRequests(int count) {
        return new FaultTrial(sequence, count, faults);
    }

    /** Returns a number that is lower for trials that are more likely to fail. */
    int rank() {
        Row row = last().row;
        // A second restart takes long, and erases the state that the first fault has left.
        int penalty = row.stage().isRecovery() && last().fault.restartsNode() ? 2 : 0;
        return last().fault.rank() + 2 * (row.site().consequence().ordinal() + penalty);
    }

    /** Returns true if the caller cannot know that its change has taken effect. Retries often get that wrong. */
    boolean hidesVisibleEffect() {
        return last().fault == CallFault.LOST_AFTER
                && last().row.site().consequence() == CallPurpose.Consequence.VISIBLE;
    }

    /** Returns false if the call precedes the scenario's readiness condition. */
    boolean isAllowed() {
        return last().step >= 0;
    }

    /** Returns the ledger of some trials that have not run. */
    static Ledger untried(List<FaultTrial> trials) {
        return Ledger.sum(trials.stream().map(
                trial -> Ledger.of(trial.id(), trial.isAllowed() ? TrialStatus.NOT_TRIED : TrialStatus.EXCLUDED))
                .toList());
    }

    /** Returns a one-line description of the trial, up to the given number of faults. */
    String words(int injected) {
        if (isConcurrent()) {
            return "concurrent requests without faults";
        }
        return injected == 0 ? Quantity.of(requests, "request") + " without faults"
                : faults.stream().limit(injected).map(PlannedFault::words).collect(Collectors.joining(", then "));
    }
}
