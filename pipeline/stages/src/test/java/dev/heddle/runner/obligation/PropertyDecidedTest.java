package dev.heddle.runner.obligation;

import static dev.heddle.runner.obligation.FakeSearch.EXECUTIONS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Remark.Topic;
import dev.heddle.harness.run.ExecutionEnd;
import dev.heddle.runner.obligation.Assessment.State;
import org.junit.jupiter.api.Test;

class PropertyDecidedTest {
    private final FakeSearch search = new FakeSearch();
    private final Obligation occasional = new PropertyDecided(FakeSearch.occasionalProperty("p"));
    private final Obligation always = new PropertyDecided(FakeSearch.alwaysProperty("p"));
    private final Obligation eventually = new PropertyDecided(FakeSearch.eventuallyProperty("p"));

    private void decide(long executions) {
        search.count(new Remark(Topic.CHECKED, "p"), executions);
    }

    private void leaveUndecided(long executions) {
        search.count(new Remark(Topic.UNDECIDED, "p"), executions);
    }

    private void assertReasonBegins(Obligation obligation, State state, String beginning) {
        Assessment assessment = obligation.assess(search.observed());
        assertEquals(state, assessment.state());
        assertTrue(assessment.reason().startsWith(beginning), assessment::reason);
    }

    @Test
    void aPropertyThatSeldomAppliesNeedsOneCheckEvenInATrial() {
        assertReasonBegins(occasional, State.MISSING,
                "p was never checked, because it needs a crash; change the scenario, run more executions, or skip");

        search.remark(Topic.CHECKED, "p");
        search.assertMet(occasional);
    }

    @Test
    void itSaysWhatAPropertyHasLookedFor() {
        search.remark(Topic.SOUGHT, "p", "p found no Cart");

        assertReasonBegins(always, State.MISSING,
                "p found no Cart (to assert that there are none, test the list with isEmpty()); change the scenario");
    }

    @Test
    void aPropertyThatIsOftenUndecidedDoesNotPass() {
        decide(12);
        leaveUndecided(3);
        search.assertMet(occasional);

        leaveUndecided(4);
        assertReasonBegins(occasional, State.REFUTED, "p is undecided in 4 of");
    }

    @Test
    void aPropertyMustBeDecidedMoreOftenThanNot() {
        decide(3);
        leaveUndecided(2);
        search.assertMet(occasional);

        leaveUndecided(3);
        search.assertRefuted(occasional, "p is undecided in 3 of 10 executions, because those executions reached a"
                + " limit; look for a livelock, which keeps the system from becoming idle, or raise maxSteps for"
                + " linearizability");
    }

    @Test
    void aKnownObstacleReplacesTheUsualOne() {
        leaveUndecided(EXECUTIONS);
        search.assertRefuted(always, "p is undecided in 10 of 10 executions, because an actor that it reads was in a"
                + " handler most of the time; avoid blocking in that handler");

        search.remark(Topic.OBSTACLE, "p", "its timers never end");
        search.assertRefuted(always, "p is undecided in 10 of 10 executions, because its timers never end");
    }

    @Test
    void aPropertyOfEachExecutionMustBeCheckedInMostOfThem() {
        decide(6);
        search.assertMet(always);

        decide(5);
        search.assertRefuted(always, "p was checked in only 5 of 10 executions, because it needs the node n1; guard it"
                + " with isUp, or keep those nodes running");
    }

    @Test
    void theActorsOrRepliesThatAPropertyReadsMayBeRare() {
        decide(1);
        search.remark(Topic.SOUGHT, "p", "p found no Rejected");

        search.assertMet(always);
    }

    @Test
    void aDeadlineNeedsARecoveryPhaseInMostExecutions() {
        decide(1);
        search.end(ExecutionEnd.RECOVERY_PHASE, 5);
        assertReasonBegins(eventually, State.REFUTED, "p is undecided in 5 of 10 executions, because those executions");

        search.end(ExecutionEnd.STUCK, 1);
        search.assertMet(eventually);
    }

    @Test
    void anExecutionThatDecidesAPropertyNeedsNoRecoveryPhase() {
        decide(6);

        search.assertMet(eventually);
    }
}
