package dev.heddle.runner.obligation;

import static dev.heddle.runner.obligation.FakeSearch.EXECUTIONS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.command.RequestResults.RequestOutcome;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Remark.Topic;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.LedgerEntry;
import dev.heddle.runner.obligation.Assessment.State;
import java.util.List;
import org.junit.jupiter.api.Test;

class SystemExercisedTest {
    private final FakeSearch search = new FakeSearch();

    private SystemExercised exercised() {
        return new SystemExercised(search.scenario());
    }

    private List<String> gaps() {
        return exercised().gaps(search.observed());
    }

    private void check(ScenarioFacts.Check check, long executions) {
        search.checks.add(check);
        search.count(new Remark(Topic.CHECKED, check.id()), executions);
    }

    @Test
    void aBusySystemWithACheckedPropertyHasNoGaps() {
        check(FakeSearch.alwaysProperty("balanced"), EXECUTIONS);

        search.assertMet(exercised());
        assertEquals(List.of(), gaps());
    }

    @Test
    void theSystemMustDoMoreThanStart() {
        check(FakeSearch.alwaysProperty("balanced"), EXECUTIONS);
        search.deliveries = EXECUTIONS;
        search.assertMissing(exercised(), "the search checked nothing: no actor received a message after startup; send"
                + " commands with clientsSend, and run long enough to deliver them");

        search.deliveries = EXECUTIONS + 1;
        search.assertMet(exercised());
    }

    @Test
    void aServedRequestShowsActivityWithoutAnyDelivery() {
        check(FakeSearch.alwaysProperty("balanced"), EXECUTIONS);
        search.deliveries = 0;
        search.request("GET /", RequestOutcome.SUCCEEDED);

        search.assertMet(exercised());
    }

    @Test
    void aSystemThatNeedsNoCommandsIsNeverIdle() {
        check(FakeSearch.alwaysProperty("balanced"), EXECUTIONS);
        search.deliveries = 0;
        search.commands = 0;
        search.needsCommands = false;

        search.assertMet(exercised());
        assertEquals(List.of(), gaps());
    }

    @Test
    void withoutAWorkloadAPropertyMayCheckTheInitialState() {
        check(FakeSearch.alwaysProperty("balanced"), EXECUTIONS);
        search.deliveries = 0;
        search.commands = 0;
        search.hasWorkload = false;

        search.assertMet(exercised());
        assertEquals(List.of("no actor received a message after startup", "clients issued no commands"), gaps());
    }

    @Test
    void withoutPropertiesABuiltInCheckMustRun() {
        search.checks.add(FakeSearch.builtInCheck("no-crash"));
        search.assertMissing(exercised(), "the search checked nothing: the scenario has no properties (add one with"
                + " always, never or eventually)");

        search.remark(Topic.CHECKED, "no-crash");
        search.assertMet(exercised());
    }

    @Test
    void skippingEverythingIsNoPass() {
        Assessment assessment = exercised().assess(search.observed());

        assertEquals(State.MISSING, assessment.state());
        assertTrue(assessment.reason().endsWith(" are skipped"), assessment::reason);
    }

    @Test
    void listedRequestsNeedNoProperty() {
        search.checks.add(FakeSearch.builtInCheck("no-crash"));
        search.trials.add(ScenarioFacts.TrialKind.LIST);
        search.record(Ledger.of(new Claim.EffectVisible("POST /orders"), LedgerEntry.obstructedBy("is masked")));

        search.assertMet(exercised());
        assertEquals(List.of("the effect of POST /orders, which is masked"), gaps());
    }

    @Test
    void theGapsNameWhatNeverOrSeldomHappened() {
        search.replies = 0;
        search.checks.add(FakeSearch.sometimesCondition("full"));
        search.checks.add(FakeSearch.occasionalProperty("durable"));
        check(FakeSearch.alwaysProperty("balanced"), 2);

        search.assertMet(exercised());
        assertEquals(List.of("replies, because none of the 50 commands received one",
                "durable was never checked, because it needs a crash", "the 'sometimes' condition full never held",
                "balanced was checked in only 2 of 10 executions"), gaps());
    }
}
