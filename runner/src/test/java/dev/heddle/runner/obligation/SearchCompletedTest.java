package dev.heddle.runner.obligation;

import static dev.heddle.runner.obligation.FakeSearch.EXECUTIONS;

import dev.heddle.harness.run.ExecutionEnd;
import dev.heddle.harness.search.ledger.Matrix.Stage;
import dev.heddle.harness.search.ledger.TrialStatus;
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
    void fewerThanHalfOfTheExecutionsMayBeAbandoned() {
        search.end(ExecutionEnd.ABANDONED, 4);
        search.assertMet(completed);

        search.end(ExecutionEnd.ABANDONED, 5);
        search.assertRefuted(completed, "in 5 of 10 executions, a thread blocked on a JDK lock that Heddle does not"
                + " simulate; guard the shared object with a separate lock");
    }
}
