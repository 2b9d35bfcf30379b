package dev.heddle.runner.obligation;

import dev.heddle.harness.inject.command.RequestResults.RequestOutcome;
import dev.heddle.harness.search.ledger.Claim;
import java.util.List;
import org.junit.jupiter.api.Test;

class CallsSurveyedTest {
    private final FakeSearch search = new FakeSearch();
    private final Obligation surveyed = new CallsSurveyed(List.of("GET /health", "POST /orders"), true);

    @Test
    void theSweepMustListTheCallsEvenIfThereAreNone() {
        search.assertMissing(surveyed, "the time ran out before the sweep had listed the calls that requests cause;"
                + " increase the time limit");

        search.request("POST /orders", RequestOutcome.SUCCEEDED);
        search.pass(new Claim.CallsListed());
        search.assertMet(surveyed);
    }

    @Test
    void aSearchWithoutASweepNeedsNoList() {
        search.assertMet(new CallsSurveyed(List.of(), false));
    }

    @Test
    void aCommandThatSucceedsMustHaveDoneSoInASurvey() {
        search.pass(new Claim.CallsListed());
        search.pass(new Claim.Served("GET /health"));
        search.request("POST /orders", RequestOutcome.REJECTED);
        search.assertMet(surveyed);

        search.request("POST /orders", RequestOutcome.SUCCEEDED);
        search.assertRefuted(surveyed, "the sweep does not know the calls of 'POST /orders', which succeeded only in"
                + " random executions; make it succeed more often, for example with fewer ids");

        search.pass(new Claim.Served("POST /orders"));
        search.assertMet(surveyed);
    }

    @Test
    void theRequestOfASessionNeedsNoSurvey() {
        search.pass(new Claim.CallsListed());
        search.pass(new Claim.Served("GET /health"));
        search.request("POST /refunds", RequestOutcome.SUCCEEDED);

        search.assertMet(surveyed);
    }
}
