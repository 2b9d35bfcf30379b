package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.extensions.trials.plan.serial.ListTrial.ComparedScript;
import dev.heddle.extensions.trials.play.CallRecord;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Perturbation.FailedCall;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.LedgerEntry;
import dev.heddle.harness.search.ledger.Matrix;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.call.CallSite;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The trials that make one call of a listed request fail. They are a row of the sweep's matrix. */
record CallTrials(Matrix.Row row, List<Script> scripts) {
    /** The most repetitions of a call from the same lines that get a row, for one request. */
    private static final int MAX_REPETITIONS = 3;

    /** Puts the calls that only the serial runs have seen after those of the sweep's own survey. */
    private static final int FIRST_POSITION = 1_000_000;

    /** Returns the trials at each distinct call that follows a request, for the enabled faults. */
    static List<CallTrials> allOf(ListSurvey survey, Predicate<String> enabledMoves) {
        List<CallTrials> all = new ArrayList<>();
        Set<CallSite> known = new HashSet<>();
        List<ListSurvey.Success> successes =
                IntStream.range(0, survey.size()).mapToObj(survey::successOf).flatMap(Optional::stream).toList();
        for (ListSurvey.Success success : successes) {
            Exchange exchange = success.exchange();
            for (CallRecord call : exchange.details().calls()) {
                CallSite site = call.isOfRequest() ? call.site() : call.site().general();
                if (!deservesRow(call) || known.contains(site)) {
                    continue;
                }
                known.add(site);
                Matrix.Stage stage = call.isOfRequest() ? Matrix.Stage.REQUEST : Matrix.Stage.POLL;
                List<ListedSend> setup = survey.before(success.state());
                all.add(new CallTrials(new Matrix.Row(stage, FIRST_POSITION + all.size(), site, ""),
                        faultsAt(call, exchange.send(), enabledMoves).stream().map(fault -> survey.script(setup, fault))
                                .toList()));
            }
        }
        return all.stream().filter(trials -> !trials.scripts.isEmpty()).toList();
    }

    /** A background call gets a row only if it changes something, because the idle system's sweep covers polls. */
    private static boolean deservesRow(CallRecord call) {
        if (!call.isOfRequest()) {
            return call.changesPeer();
        }
        return !call.isHousekeeping() && call.id().occurrence() <= MAX_REPETITIONS;
    }

    /** Returns the faults at a call. A change that others can see loses its reply first, any other call its request. */
    private static List<FailedCall> faultsAt(CallRecord call, ListedSend send, Predicate<String> enabledMoves) {
        boolean isVisible = call.site().consequence() == CallPurpose.Consequence.VISIBLE;
        Comparator<CallFault> order = Comparator.comparingInt(CallFault::rank)
                .thenComparing(fault -> isVisible != (fault == CallFault.LOST_AFTER));
        return Stream.of(CallFault.values()).filter(fault -> !fault.needsFurtherRequests()).sorted(order)
                .flatMap(fault -> call.movesFor(fault).stream().filter(enabledMoves).limit(1)
                        .map(move -> new FailedCall(send, fault, move, call.id())))
                .toList();
    }

    private static FailedCall faultOf(Script script) {
        return (FailedCall) script.perturbation();
    }

    Ledger untried() {
        return Ledger.sum(scripts.stream().map(script -> Ledger.of(claimOf(script), LedgerEntry.NOT_TRIED)).toList());
    }

    private Claim claimOf(Script script) {
        return new Claim.CallFails(row, faultOf(script).fault(), "");
    }

    private ComparedScript trialOf(Script script) {
        return ComparedScript.of(script, claimOf(script));
    }

    /** Returns the scripts that come first: the one that a pass needs, and the other ways to lose a change. */
    private List<Script> first() {
        boolean changes = row.site().consequence() != CallPurpose.Consequence.NONE;
        return scripts.stream()
                .filter(script -> script == scripts.get(0) || (changes && faultOf(script).fault().isError()))
                .toList();
    }

    TrialGroup likeliest() {
        List<ListTrial> trials = new ArrayList<>(first().stream().skip(1).map(this::trialOf).toList());
        Claim likeliest = claimOf(scripts.get(0));
        if (!row.causedByRequest()) {
            trials.add(trialOf(scripts.get(0)));
            return new TrialGroup(first().size() + 1, trials, Optional.empty());
        }
        // A pass needs a result at this call, so the next fault is tried whenever one has missed.
        List<ComparedScript> substitutes = scripts.stream().skip(1).map(this::trialOf).toList();
        trials.add(new ComparedScript(scripts.get(0), Optional.of(likeliest), substitutes));
        return new TrialGroup(first().size() + 1, trials, Optional.of(likeliest));
    }

    /** Returns the other trials whose faults have the given rank. */
    Stream<TrialGroup> others(int rank) {
        return scripts.stream().filter(script -> !first().contains(script) && faultOf(script).fault().rank() == rank)
                .map(script -> new TrialGroup(
                        faultOf(script).fault().restartsNode() ? ComparisonPlanner.RUNS_PER_START : 2,
                        trialOf(script)));
    }
}
