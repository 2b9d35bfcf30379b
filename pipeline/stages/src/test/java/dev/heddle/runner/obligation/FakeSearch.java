package dev.heddle.runner.obligation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.inject.command.RequestResults;
import dev.heddle.harness.inject.command.RequestResults.Best;
import dev.heddle.harness.inject.command.RequestResults.RequestOutcome;
import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.run.Declarations;
import dev.heddle.harness.run.ExecutionEnd;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.search.Pressure;
import dev.heddle.harness.search.SearchCoverage;
import dev.heddle.harness.search.SearchStatistics;
import dev.heddle.harness.search.Tally;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.FailureHistory;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.LedgerEntry;
import dev.heddle.harness.search.ledger.Matrix;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.call.CallSite;
import dev.heddle.runner.obligation.Assessment.State;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** A search whose scenario and results a test makes up. At first it has ten busy executions, and nothing else. */
final class FakeSearch {
    static final long EXECUTIONS = 10;

    long executions = EXECUTIONS;
    long deliveries = 1_000;
    long commands = 50;
    long replies = 50;
    long nanos;
    SearchEvidence.Completeness completeness = SearchEvidence.Completeness.COMPLETE;

    final List<String> processes = new ArrayList<>();
    final List<String> clients = new ArrayList<>();
    final List<String> faults = new ArrayList<>();
    final List<ScenarioFacts.Check> checks = new ArrayList<>();
    final Set<ScenarioFacts.TrialKind> trials = EnumSet.noneOf(ScenarioFacts.TrialKind.class);
    boolean hasWorkload = true;
    boolean needsCommands = true;
    Waivers waivers = Waivers.NONE;

    private final SortedMap<ExecutionEnd, Long> ends = new TreeMap<>();
    private final SortedMap<Remark, Long> counts = new TreeMap<>();
    private final Set<Remark> remarks = new TreeSet<>();
    private final SortedMap<String, Best> requests = new TreeMap<>();
    private Ledger ledger = Ledger.EMPTY;

    /** Returns a property that an execution checks only if it has a crash. */
    static ScenarioFacts.Check occasionalProperty(String id) {
        return new ScenarioFacts.Check(id, "a crash", false, false, false, false);
    }

    /** Returns a property that each execution should check. */
    static ScenarioFacts.Check alwaysProperty(String id) {
        return new ScenarioFacts.Check(id, "the node n1", false, false, true, false);
    }

    /** Returns a property that is due in the recovery phase, which each execution should have. */
    static ScenarioFacts.Check eventuallyProperty(String id) {
        return new ScenarioFacts.Check(id, "a recovery phase", false, false, false, true);
    }

    static ScenarioFacts.Check sometimesCondition(String id) {
        return new ScenarioFacts.Check(id, "its condition", false, true, false, false);
    }

    static ScenarioFacts.Check builtInCheck(String id) {
        return new ScenarioFacts.Check(id, "", true, false, false, false);
    }

    /** Sets the number of random executions that have ended in one way. */
    void end(ExecutionEnd end, long count) {
        ends.put(end, count);
    }

    /** Sets the number of random executions with a remark. */
    void count(Remark remark, long count) {
        counts.put(remark, count);
        remarks.add(remark);
    }

    /** Adds a remark from a survey or a trial, which do not count as executions. */
    void remark(Remark.Topic topic, String subject, String text) {
        remarks.add(new Remark(topic, subject, text));
    }

    void remark(Remark.Topic topic, String text) {
        remark(topic, "", text);
    }

    /** Sets the best result of a kind of command. */
    void request(String kind, Best best) {
        requests.put(kind, best);
    }

    void request(String kind, RequestOutcome outcome) {
        request(kind, new Best(outcome, ""));
    }

    /** Adds a call to the database, named {@code n* -> db: PURPOSE}, with a trial for each status. */
    void call(Matrix.Stage stage, String purpose, TrialStatus... statuses) {
        call(stage, new CallPurpose(purpose, CallPurpose.Consequence.NONE), statuses);
    }

    void call(Matrix.Stage stage, CallPurpose purpose, TrialStatus... statuses) {
        CallId call = new CallId(new CallId.Route("n*", "db", purpose.text()), 1, "", List.of());
        Matrix.Row row = new Matrix.Row(stage, ledger.entries().size(),
                new CallSite(call, purpose.consequence(), "A.java:1", 0), "");
        for (int i = 0; i < statuses.length; i++) {
            record(new Claim.CallFails(row, CallFault.values()[i], ""), statuses[i]);
        }
        if (row.causedByRequest()) {
            require(new Claim.CallFails(row, CallFault.values()[0], ""), 0);
        }
    }

    void record(Ledger entries) {
        ledger = ledger.plus(entries);
    }

    void record(Claim claim, TrialStatus status) {
        record(Ledger.of(claim, status));
    }

    /** Adds a claim that a trial has shown. */
    void pass(Claim claim) {
        record(claim, TrialStatus.PASSED);
    }

    /** Adds a claim that the batch with the given number is to decide. */
    void require(Claim claim, long batch) {
        record(Ledger.of(claim, LedgerEntry.requiredIn(batch)));
    }

    void obstruct(Claim claim, String reason) {
        record(Ledger.of(claim, LedgerEntry.obstructedBy(reason)));
    }

    void beShard(int shard, int shards) {
        completeness = new SearchEvidence.Completeness(shard, shards, Optional.empty());
    }

    ScenarioFacts scenario() {
        Declarations nodes = new Declarations(processes, List.of(), clients, List.of());
        boolean hasProperties = checks.stream().anyMatch(check -> !check.builtIn());
        ScenarioFacts.Demands demands =
                new ScenarioFacts.Demands(nodes, List.copyOf(requests.keySet()), faults, trials);
        ScenarioFacts.Activity activity = new ScenarioFacts.Activity(1, hasWorkload, needsCommands, hasProperties);
        return new ScenarioFacts(checks, demands, activity, new ScenarioFacts.SearchTerms(EXECUTIONS, true, waivers));
    }

    Observed observed() {
        SearchCoverage coverage = new SearchCoverage(remarks, new RequestResults(requests, new TreeMap<>()));
        SearchStatistics statistics =
                new SearchStatistics(0, 0, 0, ends, 0, counts, new TreeMap<>(), ledger, coverage, Pressure.NONE,
                        FailureHistory.EMPTY);
        return new Observed(new Tally(executions, deliveries, commands, replies, statistics, nanos));
    }

    SearchEvidence evidence() {
        return new SearchEvidence(scenario(), observed().tally(), completeness);
    }

    void assertMet(Obligation obligation) {
        assertState(obligation, State.MET, "");
    }

    void assertMissing(Obligation obligation, String reason) {
        assertState(obligation, State.MISSING, reason);
    }

    void assertRefuted(Obligation obligation, String reason) {
        assertState(obligation, State.REFUTED, reason);
    }

    private void assertState(Obligation obligation, State state, String reason) {
        assertEquals(
                new Assessment(obligation.type(), obligation.subject(), state, reason), obligation.assess(observed()));
    }
}
