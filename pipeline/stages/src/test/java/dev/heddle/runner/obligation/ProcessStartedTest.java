package dev.heddle.runner.obligation;

import static dev.heddle.runner.obligation.FakeSearch.EXECUTIONS;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Remark.Topic;
import dev.heddle.harness.search.ledger.Claim;
import org.junit.jupiter.api.Test;

class ProcessStartedTest {
    private final FakeSearch search = new FakeSearch();
    private final Obligation started = new ProcessStarted("n1");

    private void comeUp(String process, long executions) {
        search.count(new Remark(Topic.CAME_UP, process, ""), executions);
    }

    private void failToStart(String process, long executions) {
        search.count(new Remark(Topic.NOT_UP, process, "it exited"), executions);
    }

    @Test
    void onlyTheProcessItselfCounts() {
        comeUp("n2", EXECUTIONS);
        search.assertMissing(started, "n1 never came up: no execution saw it start and accept requests; run more"
                + " executions, or make them longer");

        comeUp("n1", 1);
        failToStart("n2", EXECUTIONS);
        search.assertMet(started);
    }

    @Test
    void itSaysWhatHasHeldTheProcessBack() {
        search.remark(Topic.HELD_BACK, "n1", "it waits for db");

        search.assertMissing(started, "n1 never came up: it waits for db");
    }

    @Test
    void aProcessThatHasOnlyFailedRefutesIt() {
        failToStart("n1", 1);

        search.assertRefuted(started, "n1 did not come up in 1 of 10 executions: it exited");
    }

    @Test
    void aProcessMustComeUpMoreOftenThanItFails() {
        comeUp("n1", 5);
        failToStart("n1", 4);
        search.assertMet(started);

        failToStart("n1", 5);
        search.assertMissing(started, "n1 did not come up in 5 of 10 executions: it exited");
    }

    @Test
    void afterThirtyExecutionsTheProportionIsFinal() {
        comeUp("n1", 1);
        failToStart("n1", 20);
        search.executions = 29;
        search.assertMissing(started, "n1 did not come up in 20 of 29 executions: it exited");

        search.executions = 30;
        search.assertRefuted(started, "n1 did not come up in 20 of 30 executions: it exited");
    }

    @Test
    void aSymptomThatAnotherExecutionShowsToBeHarmlessIsIgnored() {
        failToStart("n1", EXECUTIONS);
        search.remark(Topic.SEEN, "n1", "it exited");

        search.assertMet(started);
    }

    @Test
    void serialRunsOutweighFailedStartsOnlyIfTheProcessHasComeUp() {
        failToStart("n1", EXECUTIONS);
        search.pass(new Claim.SerialRuns());
        search.assertRefuted(started, "n1 did not come up in 10 of 10 executions: it exited");

        search.remark(Topic.CAME_UP, "n1", "");
        search.assertMet(started);
    }
}
