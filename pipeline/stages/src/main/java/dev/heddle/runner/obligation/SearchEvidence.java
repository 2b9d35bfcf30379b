package dev.heddle.runner.obligation;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.search.Tally;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.LedgerEntry;
import dev.heddle.harness.search.plan.random.MissingEvidence;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.runner.obligation.ScenarioFacts.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The obligations of a search, and its evidence for them. A search without a failure passes if none is unmet. */
public record SearchEvidence(ScenarioFacts scenario, Tally tally, Completeness completeness) {
    /** The obligations that an execution without faults is the most likely to meet. */
    private static final Set<ObligationType> WITHOUT_FAULTS = EnumSet.of(ObligationType.STARTED,
            ObligationType.SESSIONS, ObligationType.SERVED, ObligationType.CONNECTED, ObligationType.DECIDED);

    /** The time after which a default search stops waiting for the comparisons that no pass needs. */
    private static final long MAX_COMPARING_NANOS = TimeUnit.SECONDS.toNanos(210);

    /**
     * The part of a search that a tally covers.
     *
     * @param shard the 1-based number of the shard
     * @param lost a sentence about executions that no process reported
     */
    public record Completeness(int shard, int shards, Optional<String> lost) {
        public static final Completeness COMPLETE = new Completeness(1, 1, Optional.empty());
    }

    /** Returns the obligations. Some subjects, such as calls, are known only from the executions. */
    private List<Obligation> obligations(Observed observed) {
        ScenarioFacts.Demands demands = scenario.demands();
        List<Obligation> all = new ArrayList<>();
        all.add(new SearchCompleted(completeness.lost));
        all.addAll(CheckedByThisRelease.allOf(observed));
        all.add(new SystemReady());
        List<String> failed = observed.failedStarts().stream().map(Remark::subject).toList();
        Stream.of(demands.nodes().processes(), demands.nodes().upgraded(), failed).flatMap(List::stream).distinct()
                .map(ProcessStarted::new).forEach(all::add);
        demands.nodes().clients().stream().map(SessionsCompleted::new).forEach(all::add);
        Stream.concat(demands.requests().stream(), observed.requests().calls().keySet().stream()).distinct()
                .map(RequestServed::new).forEach(all::add);
        all.addAll(CommandsReplied.allOf(observed));
        observed.texts(Remark.Topic.DATABASE).stream().map(DatabaseConnected::new).forEach(all::add);
        all.add(new SystemExercised(scenario));
        all.addAll(ExecutionsFinished.allOf(observed));
        scenario.properties().stream().map(PropertyDecided::new).forEach(all::add);
        if (demands.hasList()) {
            Repeatable.allOf(observed).forEach(all::add);
            observed.ledger().claims(Claim.EffectVisible.class).map(WriteVisible::new).forEach(all::add);
            Compared.allOf(observed, scenario).forEach(all::add);
        }
        if (!demands.faults().isEmpty()) {
            all.add(new FaultActed(demands.faults()));
            all.add(new CallsSurveyed(demands.requests(), scenario.search().hasSweep()));
            all.addAll(CallSwept.allOf(observed));
        }
        if (demands.trials().contains(TrialKind.LOAD)) {
            all.addAll(ofLoad(observed));
        }
        return all;
    }

    private List<Obligation> ofLoad(Observed observed) {
        List<Obligation> all = new ArrayList<>(List.of(new LoadSustained()));
        all.addAll(TriedUnderLoad.allOf(observed));
        boolean isSustained = new LoadSustained().assess(observed).state() == Assessment.State.MET;
        boolean isChecked = scenario.demands().trials().contains(TrialKind.OWN_RECOVERY_GOAL)
                && scenario.selected().stream().anyMatch(check -> check.id().equals(new RecoveryJudged().subject()));
        if (isSustained && isChecked) {
            all.add(new RecoveryJudged());
        }
        return all;
    }

    /** Returns the state of each obligation. */
    public List<Assessment> assessments() {
        Observed observed = new Observed(tally);
        return obligations(observed).stream().map(obligation -> assess(obligation, observed)).toList();
    }

    private Assessment assess(Obligation obligation, Observed observed) {
        Assessment found = obligation.assess(observed);
        if (found.preventsPass() && scenario.search().waivers().cover(found.type(), found.subject())) {
            return found.in(Assessment.State.WAIVED);
        }
        if (found.state() == Assessment.State.MISSING && !isOwnShare(obligation, observed)) {
            return found.in(Assessment.State.DEFERRED);
        }
        return found;
    }

    /** Returns true if missing evidence is to come from this shard. */
    private boolean isOwnShare(Obligation obligation, Observed observed) {
        if (completeness.shards == 1) {
            return true;
        }
        List<LedgerEntry> trials = obligation.trials(observed);
        if (!trials.isEmpty()) {
            return hasOwnWorkIn(trials);
        }
        if (obligation instanceof SearchCompleted || obligation instanceof CallsSurveyed) {
            // With fewer executions than shards, the last shards have nothing to do.
            return completeness.shard <= scenario.search().executions();
        }
        // The first shard has execution 0, and so it is the one that runs further executions to fill gaps.
        return completeness.shard == 1;
    }

    /** Returns true if one of this shard's batches has yet to decide one of some entries. Shards take turns. */
    private boolean hasOwnWorkIn(List<LedgerEntry> entries) {
        return entries.stream().filter(entry -> !entry.status().isDecided())
                .flatMap(entry -> entry.requiredIn().stream())
                .anyMatch(batch -> batch % completeness.shards == completeness.shard - 1);
    }

    /** Returns true if the listed requests have trials left that are likely to show a bug, and time for them. */
    private boolean isComparing() {
        Observed observed = new Observed(tally);
        if (!scenario.demands().hasList() || tally.nanos() >= MAX_COMPARING_NANOS) {
            return false;
        }
        boolean isPlanned = Compared.SERIAL_RUNS.assess(observed).state() == Assessment.State.MET;
        return !isPlanned || hasOwnWorkIn(observed.awaitedBatches());
    }

    /** Returns true if listed requests are the scenario's only specification. */
    public boolean restsOnComparisons() {
        return scenario.demands().hasList() && scenario.properties().isEmpty();
    }

    /** Returns true if a search that has a finding should go on, as it may still find one that the user wants more. */
    public boolean mayFindMore() {
        return !scenario.properties().isEmpty() || isComparing();
    }

    /** Returns true unless the obligation that a process comes up is waived. */
    public boolean requiresStartOf(String process) {
        return !scenario.search().waivers().cover(ObligationType.STARTED, process);
    }

    /**
     * Returns the obligations that prevent a pass, without those that merely follow from a failed start. Refused
     * requests come first, because they are the usual cause of the others.
     */
    public List<Assessment> unmet() {
        RefusedRequests refused = new RefusedRequests(new Observed(tally).requests());
        List<Assessment> unmet = assessments().stream().filter(Assessment::preventsPass)
                .sorted(Comparator.comparing(one -> !refused.explain(one))).toList();
        List<Assessment> causes = unmet.stream().filter(one -> one.type().isPrecondition()).toList();
        return causes.isEmpty() ? unmet : causes;
    }

    /** Returns a sentence on the requests that were always refused, if there are at least so many kinds of them. */
    Optional<String> refusals(int least) {
        RefusedRequests refused = new RefusedRequests(new Observed(tally).requests());
        List<String> kinds = assessments().stream().filter(one -> one.preventsPass() && refused.explain(one))
                .map(Assessment::subject).toList();
        return kinds.size() < least ? Optional.empty() : Optional.of(refused.describe(kinds));
    }

    /** Returns a sentence on the refused requests of a list. A search that has failed does not name them otherwise. */
    public Optional<String> refusedInList() {
        return scenario.demands().hasList() ? refusals(1) : Optional.empty();
    }

    /** Returns the evidence that the search should look for next. */
    public MissingEvidence missing() {
        boolean isHopeless = unmet().stream()
                .anyMatch(unmet -> unmet.type().isPrecondition() && unmet.state() == Assessment.State.REFUTED);
        if (isHopeless) {
            return MissingEvidence.NONE;
        }
        List<Assessment> open = assessments().stream().filter(one -> one.state() == Assessment.State.MISSING).toList();
        List<String> requests = open.stream().filter(one -> one.type() == ObligationType.SERVED)
                .map(Assessment::subject).filter(scenario.demands().requests()::contains).toList();
        long withoutFaults = open.stream().filter(one -> !needsFault(one)).map(Assessment::type)
                .filter(WITHOUT_FAULTS::contains).count();
        boolean fault = open.stream().anyMatch(this::needsFault);
        return new MissingEvidence((int) withoutFaults, requests, fault, awaited());
    }

    /** Returns the names of the unmet obligations that are worth more time. */
    private List<String> awaited() {
        boolean mayChange = new Observed(tally).mayChange();
        List<String> names = new ArrayList<>();
        for (Assessment assessment : assessments()) {
            if (isWorthMoreTime(assessment, mayChange)) {
                names.add(assessment.name());
            }
        }
        if (isComparing()) {
            names.add(ObligationType.COMPARED.id());
        }
        return names;
    }

    /** @param mayChange true if a few more random executions may still change their proportions */
    private static boolean isWorthMoreTime(Assessment assessment, boolean mayChange) {
        if (assessment.type().needsTrials()) {
            return assessment.state() == Assessment.State.MISSING;
        }
        if (assessment.type() == ObligationType.REPEATABLE || assessment.type() == ObligationType.VISIBLE) {
            // The serial runs are not repeated.
            return false;
        }
        return assessment.preventsPass() && mayChange;
    }

    private boolean needsFault(Assessment open) {
        return open.type() == ObligationType.FAULT_ACTED
                || scenario.demands().nodes().upgraded().contains(open.subject());
    }

    /** Returns a phrase for the comparisons that a pass would need and that were not made, if there are any. */
    public Optional<String> uncompared() {
        Observed observed = new Observed(tally);
        // Waivers are ignored, because a number of executions implies them.
        List<Claim> left = Compared.allOf(observed, scenario)
                .filter(one -> scenario.demands().hasList() && isOwnShare(one, observed))
                .filter(one -> one.assess(observed).state() == Assessment.State.MISSING).map(Compared::claim).toList();
        if (left.contains(new Claim.SerialRuns())) {
            return Optional.of("all pairs of requests");
        }
        List<String> parts = new ArrayList<>();
        long pairs = left.stream().filter(Claim.Overlapped.class::isInstance).count();
        if (pairs > 0) {
            long planned = observed.ledger().required(Claim.Overlapped.class).count();
            parts.add(Quantity.of(pairs) + " of " + Quantity.of(planned, "pair") + " of requests");
        }
        if (pairs < left.size()) {
            parts.add(Quantity.of(left.size() - pairs, "restart"));
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join(" and ", parts));
    }

    /** Returns a clause describing each property and each behavior that the search never exercised. */
    public List<String> gaps() {
        return new SystemExercised(scenario).gaps(new Observed(tally));
    }
}
