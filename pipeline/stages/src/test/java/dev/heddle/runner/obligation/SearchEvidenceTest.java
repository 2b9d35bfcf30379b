package dev.heddle.runner.obligation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.command.RequestResults;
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
import dev.heddle.harness.search.plan.random.MissingEvidence;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.call.CallSite;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The obligations of a service with one request, one call and one property. Each test takes some evidence away. */
class SearchEvidenceTest {
    private static final long EXECUTIONS = 10;
    private static final String TRANSFER = "POST /transfers";
    private static final LedgerEntry PASSED = LedgerEntry.of(TrialStatus.PASSED, "");

    private final SortedMap<Remark, Long> remarks = new TreeMap<>(Map.of(
            new Remark(Remark.Topic.CAME_UP, "n1", ""), EXECUTIONS,
            new Remark(Remark.Topic.CHECKED, "balanced"), EXECUTIONS,
            new Remark(Remark.Topic.FAULT, "crash"), 1L));
    private final Map<Claim, LedgerEntry> entries = new HashMap<>(Map.of(
            new Claim.Served("GET /health"), PASSED, new Claim.Served(TRANSFER), PASSED, new Claim.CallsListed(),
            PASSED));
    private RequestResults.RequestOutcome transfer = RequestResults.RequestOutcome.SUCCEEDED;
    private TrialStatus trial = TrialStatus.PASSED;
    private List<String> faults = List.of("crash");
    private List<String> upgraded = List.of();
    private Waivers waivers = Waivers.NONE;
    private Set<ScenarioFacts.TrialKind> trials = Set.of();
    private int shard = 1;
    private long executions = EXECUTIONS;
    private long budget = EXECUTIONS;

    private SearchEvidence evidence() {
        ScenarioFacts scenario = new ScenarioFacts(
                List.of(new ScenarioFacts.Check("balanced", "a recovery phase", false, false, false, true)),
                new ScenarioFacts.Demands(new Declarations(List.of("n1"), upgraded, List.of(), List.of()),
                        List.of("GET /health", TRANSFER), faults, trials),
                new ScenarioFacts.Activity(1, true, true, true),
                new ScenarioFacts.SearchTerms(budget, true, waivers));
        RequestResults requests = new RequestResults(new TreeMap<>(Map.of(
                "GET /health", new RequestResults.Best(RequestResults.RequestOutcome.SUCCEEDED, ""),
                TRANSFER, new RequestResults.Best(transfer, "401"))), new TreeMap<>());
        SearchStatistics statistics = new SearchStatistics(0, 0, 0,
                new TreeMap<>(Map.of(ExecutionEnd.RECOVERY_PHASE, executions)), 1, remarks, new TreeMap<>(), ledger(),
                new SearchCoverage(remarks.keySet(), requests), Pressure.NONE, FailureHistory.EMPTY);
        return new SearchEvidence(scenario, new Tally(executions, 1_000, 50, 50, statistics, 0),
                new SearchEvidence.Completeness(shard, 2, Optional.empty()));
    }

    private Ledger ledger() {
        return Ledger.sum(List.of(Ledger.of(entries), Ledger.of(cell(Matrix.Stage.REQUEST), LedgerEntry.requiredIn(0)),
                Ledger.of(cell(Matrix.Stage.REQUEST), trial),
                Ledger.of(cell(Matrix.Stage.STARTUP), LedgerEntry.NOT_TRIED)));
    }

    private void require(Claim claim, long batch) {
        entries.put(claim, LedgerEntry.requiredIn(batch));
    }

    private void pass(Claim claim) {
        entries.put(claim, Ledger.of(entries).plus(Ledger.of(claim, PASSED)).entry(claim));
    }

    private static Claim cell(Matrix.Stage stage) {
        CallId call = new CallId(new CallId.Route("n*", "db", "get"), 1, "", List.of());
        var row = new Matrix.Row(stage, 1, new CallSite(call, CallPurpose.Consequence.NONE, "A.java:1", 0), "");
        return new Claim.CallFails(row, CallFault.SLOW, "");
    }

    private List<ObligationType> unmet() {
        return evidence().unmet().stream().map(Assessment::type).toList();
    }

    private void forget(Remark.Topic topic) {
        remarks.keySet().removeIf(remark -> remark.topic() == topic);
    }

    @Test
    void aPassShowsItsEvidence() {
        assertEquals(List.of(), unmet());
        assertEquals(MissingEvidence.NONE, evidence().missing());
        assertEquals(List.of("evidence: n1 came up; GET /health, POST /transfers succeeded; balanced held;"
                + " 1 of 1 call from requests got a fault"), new EvidenceLines(evidence()).ofPass());
    }

    @ParameterizedTest
    @CsvSource({"CAME_UP, STARTED", "CHECKED, DECIDED", "FAULT, FAULT_ACTED"})
    void silenceIsNoEvidence(Remark.Topic absent, ObligationType type) {
        forget(absent);

        assertEquals(List.of(type), unmet());
    }

    @Test
    void requestsThatNoSurveyHasServedAreNotSwept() {
        entries.keySet().removeIf(Claim.Served.class::isInstance);
        assertEquals(List.of(ObligationType.SWEPT), unmet());
    }

    @Test
    void aLoadMustRunWithoutFaultsAndWithEachRequiredFault() {
        trials = Set.of(ScenarioFacts.TrialKind.LOAD);
        assertEquals(List.of(ObligationType.SUSTAINED), unmet());

        pass(new Claim.LoadWithoutFaults());
        require(new Claim.UnderLoad("db stays slow"), 0);
        assertEquals(List.of(ObligationType.UNDER_LOAD), unmet());

        pass(new Claim.UnderLoad("db stays slow"));
        assertEquals(List.of(), unmet());
    }

    @Test
    void aTrialUnderLoadIsRequiredOfTheShardThatRunsIt() {
        trials = Set.of(ScenarioFacts.TrialKind.LOAD);
        pass(new Claim.LoadWithoutFaults());
        require(new Claim.UnderLoad("n1 crashes"), 1);
        assertEquals(List.of(), unmet());

        shard = 2;
        assertEquals(List.of(ObligationType.UNDER_LOAD), unmet());
    }

    @Test
    void aLoadThatIsTooHighIsNoPass() {
        trials = Set.of(ScenarioFacts.TrialKind.LOAD);
        entries.put(new Claim.LoadWithoutFaults(), LedgerEntry.obstructedBy("too high"));
        pass(new Claim.LoadWithoutFaults());
        assertEquals(List.of("too high"), evidence().unmet().stream().map(Assessment::reason).toList());
    }

    @ParameterizedTest
    @CsvSource({"SENT", "FAILED", "REJECTED"})
    void aHealthCheckDoesNotEarnThePass(RequestResults.RequestOutcome best) {
        transfer = best;

        assertEquals(List.of(ObligationType.SERVED), unmet());
        assertEquals(new MissingEvidence(1, List.of(TRANSFER), false, List.of("served:" + TRANSFER)),
                evidence().missing());
    }

    @ParameterizedTest
    @CsvSource({"NOT_TRIED, false", "NOT_REACHED, false", "UNDECIDED, false", "NO_EFFECT, true", "FAILED, true"})
    void eachCallThatAFaultCanHitMustHaveFailed(TrialStatus status, boolean passes) {
        trial = status;

        assertEquals(passes, unmet().isEmpty());
    }

    @Test
    void serialRunsShowThatAProcessStartsWhateverFaultsDoToIt() {
        remarks.put(new Remark(Remark.Topic.NOT_UP, "n1", "it exited"), EXECUTIONS);
        assertEquals(List.of(ObligationType.STARTED), unmet());

        pass(new Claim.SerialRuns());
        assertEquals(List.of(), unmet());
    }

    @Test
    void listedRequestsNeedTheirSerialRunsAndEachPlannedComparison() {
        trials = Set.of(ScenarioFacts.TrialKind.LIST);
        assertEquals(List.of(ObligationType.COMPARED), unmet());

        pass(new Claim.SerialRuns());
        require(new Claim.Restarted("POST /a"), 0);
        require(new Claim.ComparisonBatch(0), 0);
        assertEquals(List.of("compared:restart after POST /a"),
                evidence().unmet().stream().map(Assessment::name).toList());

        pass(new Claim.Restarted("POST /a"));
        assertEquals(List.of(), unmet());
    }

    @Test
    void thePairsThatWereNotComparedAreCounted() {
        assertEquals(Optional.empty(), evidence().uncompared());
        trials = Set.of(ScenarioFacts.TrialKind.LIST);
        assertEquals(Optional.of("all pairs of requests"), evidence().uncompared());

        pass(new Claim.SerialRuns());
        Stream.of(new Claim.Restarted("POST /a"), new Claim.Overlapped("a", "a"), new Claim.Overlapped("a", "b"),
                new Claim.ComparisonBatch(0)).forEach(claim -> require(claim, 0));
        pass(new Claim.Overlapped("a", "a"));
        assertEquals(Optional.of("1 of 2 pairs of requests and 1 restart"), evidence().uncompared());
    }

    @Test
    void aProcessThatCanStartIsGivenMoreExecutionsAfterAFailedStart() {
        executions = 1;
        remarks.put(new Remark(Remark.Topic.CAME_UP, "n1", ""), 0L);
        remarks.put(new Remark(Remark.Topic.NOT_UP, "n1", "its database was down"), 1L);

        assertTrue(evidence().missing().awaited().contains("started:n1"));
    }

    @Test
    void aNewVersionMustComeUpToo() {
        upgraded = List.of("n1 in the new version");

        assertEquals(List.of(ObligationType.STARTED), unmet());
        assertEquals(new MissingEvidence(0, List.of(), true, List.of("started:" + upgraded.get(0))),
                evidence().missing());
    }

    @Test
    void noFaultIsRequiredIfNoneIsEnabled() {
        forget(Remark.Topic.FAULT);
        faults = List.of();

        assertEquals(List.of(), unmet());
    }

    @ParameterizedTest
    @CsvSource({"served, true", "served:POST /transfers, true", "served:GET /health, false", "swept, false"})
    void aWaiverNamesATypeOrOneObligation(String name, boolean passes) {
        transfer = RequestResults.RequestOutcome.REJECTED;
        waivers = new Waivers(List.of(name));

        assertEquals(passes, unmet().isEmpty());
        assertEquals(passes, new EvidenceLines(evidence()).ofPass().contains("waived: served:POST /transfers"));
    }

    @Test
    void theAdviceWaivesAllThatIsMissing() {
        transfer = RequestResults.RequestOutcome.SENT;
        trial = TrialStatus.NOT_TRIED;

        assertEquals(Waivers.advice(List.of("served:POST /transfers", "swept")),
                new EvidenceLines(evidence()).ofInconclusive().get(2));
    }

    @Test
    void anUnknownTypeCannotBeWaived() {
        assertThrows(IllegalArgumentException.class, () -> new Waivers(List.of("serve:GET /")));
    }

    @Test
    void aShardNeedsOnlyItsShare() {
        transfer = RequestResults.RequestOutcome.FAILED;
        trial = TrialStatus.NOT_TRIED;

        assertEquals(List.of(ObligationType.SERVED, ObligationType.SWEPT), unmet());
        shard = 2;
        assertEquals(List.of(), unmet());
    }

    @Test
    void aFailedStartCountsInAnyShardAndHidesItsConsequences() {
        forget(Remark.Topic.CAME_UP);
        remarks.put(new Remark(Remark.Topic.NOT_UP, "n1", "it exited"), EXECUTIONS);
        transfer = RequestResults.RequestOutcome.SENT;

        for (shard = 1; shard <= 2; shard++) {
            assertEquals(List.of("n1 did not come up in 10 of 10 executions: it exited"),
                    new EvidenceLines(evidence()).ofInconclusive());
        }
    }

    @Test
    void aSearchWaitsForEachRequiredTrialButNotForeverForARequest() {
        assertEquals(List.of(), evidence().missing().awaited());
        transfer = RequestResults.RequestOutcome.REJECTED;
        trial = TrialStatus.NOT_TRIED;
        assertEquals(List.of("served:" + TRANSFER, "swept:n* -> db: get"), evidence().missing().awaited());

        executions = 1_000;
        assertEquals(List.of("swept:n* -> db: get"), evidence().missing().awaited());
    }

    @Test
    void anUnfinishedSurveyPreventsAPass() {
        entries.remove(new Claim.CallsListed());
        assertTrue(evidence().unmet().get(0).reason().startsWith("the time ran out before the sweep had listed"));
    }

    @Test
    void aLaterShardAwaitsItsFirstExecutionButNotTheEvidenceOfOthers() {
        shard = 2;
        transfer = RequestResults.RequestOutcome.FAILED;
        assertEquals(List.of(), evidence().missing().awaited());
        executions = 0;
        assertEquals(List.of(ObligationType.COMPLETED), unmet());
    }

    @Test
    void aShardThatWasGivenNoExecutionNeedsNone() {
        shard = 2;
        budget = 1;
        executions = 0;
        entries.clear();
        assertEquals(List.of(), unmet());
    }
}
