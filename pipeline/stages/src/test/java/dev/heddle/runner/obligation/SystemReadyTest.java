package dev.heddle.runner.obligation;

import static dev.heddle.runner.obligation.FakeSearch.EXECUTIONS;

import dev.heddle.harness.run.ExecutionEnd;
import org.junit.jupiter.api.Test;

class SystemReadyTest {
    private final FakeSearch search = new FakeSearch();
    private final Obligation ready = new SystemReady();

    @Test
    void serversMustStartInMostExecutions() {
        String clause = "a server never accepted clients; check its arguments and files";
        search.end(ExecutionEnd.NOT_STARTED, 4);
        search.assertMet(ready);

        search.end(ExecutionEnd.NOT_STARTED, 5);
        search.assertRefuted(ready, "in 5 of 10 executions, " + clause);

        search.end(ExecutionEnd.NOT_STARTED, EXECUTIONS);
        search.assertRefuted(ready, "the search checked nothing: " + clause);
    }

    @Test
    void anExecutionWithoutItsServersIsNotReadyEither() {
        search.end(ExecutionEnd.NOT_READY, 4);
        search.assertMet(ready);

        search.end(ExecutionEnd.NOT_STARTED, 1);
        search.assertRefuted(ready, "in 5 of 10 executions, the readyWhen condition never became true; correct it, or"
                + " fix the application's startup");
    }

    @Test
    void aSearchWithoutExecutionsDoesNotRefuteIt() {
        search.executions = 0;

        search.assertMet(ready);
    }
}
