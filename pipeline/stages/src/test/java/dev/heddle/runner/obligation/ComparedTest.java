package dev.heddle.runner.obligation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.runner.obligation.Assessment.State;
import java.util.List;
import org.junit.jupiter.api.Test;

class ComparedTest {
    private final FakeSearch search = new FakeSearch();
    private final Obligation restart = new Compared(new Claim.Restarted("POST /a"), false);
    private final Obligation serialRunsWithWrites = new Compared(new Claim.SerialRuns(), true);

    @Test
    void theSerialRunsComeFirst() {
        search.assertMissing(Compared.SERIAL_RUNS,
                "the time ran out during the serial runs of the requests; increase the time limit");

        search.pass(new Claim.SerialRuns());
        search.assertMet(Compared.SERIAL_RUNS);
    }

    @Test
    void requestsThatOnlyReadCheckNothing() {
        search.pass(new Claim.SerialRuns());
        search.assertRefuted(serialRunsWithWrites,
                "the search checked nothing: no listed request changes anything; add the requests that write");

        search.require(new Claim.Restarted("POST /a"), 0);
        search.assertMet(serialRunsWithWrites);
    }

    @Test
    void writesAreNeededOnlyIfIsolationIsAllThatIsChecked() {
        search.require(new Claim.Restarted("POST /a"), 0);
        assertEquals(List.of(Compared.SERIAL_RUNS, restart), obligations());

        search.checks.add(FakeSearch.builtInCheck(SelfCheck.ISOLATION.id()));
        assertEquals(List.of(serialRunsWithWrites, restart), obligations());

        search.checks.add(FakeSearch.alwaysProperty("balanced"));
        assertEquals(List.of(Compared.SERIAL_RUNS, restart), obligations());
    }

    private List<Compared> obligations() {
        return Compared.allOf(search.observed(), search.scenario()).toList();
    }

    @Test
    void aComparisonIsMissingUntilAllBatchesHaveRun() {
        search.require(new Claim.ComparisonBatch(0), 0);
        search.require(new Claim.ComparisonBatch(1), 1);
        search.pass(new Claim.ComparisonBatch(0));
        search.assertMissing(
                restart,
                "the time ran out before 'restart after POST /a' was compared with serial runs;"
                        + " increase the time limit");

        search.pass(new Claim.ComparisonBatch(1));
        search.assertRefuted(restart,
                "no trial of 'restart after POST /a' ran to its end; run 'heddle audit' to look for state that"
                        + " outlives an execution");

        search.pass(new Claim.Restarted("POST /a"));
        search.assertMet(restart);
    }

    @Test
    void aMissingSpecificationIsLeftToRepeatable() {
        search.obstruct(new Claim.Restarted("POST /a"), "the ids differ");

        search.assertMet(restart);
    }

    @Test
    void aShardThatHasRunItsBatchesDefersTheComparison() {
        search.trials.add(ScenarioFacts.TrialKind.LIST);
        search.pass(new Claim.SerialRuns());
        search.require(new Claim.Restarted("POST /a"), 0);
        search.require(new Claim.ComparisonBatch(0), 0);
        search.require(new Claim.ComparisonBatch(1), 1);
        search.pass(new Claim.ComparisonBatch(0));

        assertEquals(State.DEFERRED, stateOfRestartInShard(1));
        assertEquals(State.MISSING, stateOfRestartInShard(2));
    }

    private State stateOfRestartInShard(int shard) {
        search.beShard(shard, 2);
        return search.evidence().assessments().stream()
                .filter(assessment -> assessment.subject().equals(restart.subject()))
                .findFirst().orElseThrow().state();
    }
}
