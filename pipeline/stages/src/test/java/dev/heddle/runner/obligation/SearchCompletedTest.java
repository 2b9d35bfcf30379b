package dev.heddle.runner.obligation;

import static dev.heddle.runner.obligation.FakeSearch.EXECUTIONS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.run.ExecutionEnd;
import dev.heddle.harness.search.ledger.Matrix.Stage;
import dev.heddle.harness.search.ledger.TrialStatus;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SearchCompletedTest {
    private final FakeSearch search = new FakeSearch();
    private final Obligation completed = new SearchCompleted(Optional.empty());

    @Test
    void oneExecutionIsEnough() {
        search.executions = 1;

        search.assertMet(completed);
    }

    @Test
    void lostExecutionsRefuteIt() {
        search.assertRefuted(new SearchCompleted(Optional.of("shard 2 is missing")), "shard 2 is missing");
    }

    @Test
    void withoutAnExecutionItAsksForTheTimeThatTheSweepNeeds() {
        String reason = "the time ran out before the first random execution had ended; increase the time limit, or"
                + " shorten the executions with simulatedTime";
        search.executions = 0;
        search.assertMissing(completed, reason);

        search.nanos = TimeUnit.SECONDS.toNanos(10);
        search.call(Stage.REQUEST, "get", TrialStatus.PASSED);
        search.call(Stage.REQUEST, "put", TrialStatus.NOT_TRIED);
        search.assertMissing(completed, reason + " to about 21s (1 of 2 calls are done)");
    }

    @Test
    void someExecutionMustGetPastTheAcceptedFailures() {
        search.end(ExecutionEnd.FAILURE, EXECUTIONS - 1);
        search.assertMet(completed);

        search.end(ExecutionEnd.FAILURE, EXECUTIONS);
        search.assertMissing(completed,
                "the search checked nothing: every execution ended at an accepted failure; fix that bug first");
    }

    @Test
    void noExecutionMayBeAbandoned() {
        assertEquals(List.of(), ExecutionsFinished.allOf(search.observed()));

        search.end(ExecutionEnd.ABANDONED, 1);
        search.assertRefuted(ExecutionsFinished.allOf(search.observed()).get(0), "in 1 of 10 executions, a thread"
                + " blocked on a JDK lock that Heddle does not simulate; guard the shared object with a separate lock");
    }

    @Test
    void aFifthOfTheExecutionsMayEndAtAnAcceptedDefect() {
        Remark longPause = new Remark(Remark.Topic.KNOWN_DEFECT, "long-pause");
        search.count(longPause, 2);
        search.assertMet(ExecutionsFinished.allOf(search.observed()).get(0));

        search.count(longPause, 3);
        search.assertRefuted(ExecutionsFinished.allOf(search.observed()).get(0), "in 3 of 10 executions, the accepted"
                + " known defect long-pause broke a property, so the rest was not checked; apply its remedy, or leave"
                + " out its faults");
    }
}
