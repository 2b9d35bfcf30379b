package dev.heddle.runner.obligation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.search.ledger.Claim;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepeatableTest {
    private final FakeSearch search = new FakeSearch();

    @Test
    void serialRunsThatDifferRefuteIt() {
        search.assertMet(new Repeatable(new Claim.SerialRuns()));

        search.obstruct(new Claim.SerialRuns(), "they end differently");
        search.assertRefuted(
                new Repeatable(new Claim.SerialRuns()),
                "the requests cannot be compared with serial runs: they end differently");
    }

    @Test
    void oneComparisonMayLackItsSpecification() {
        search.obstruct(new Claim.Restarted("POST /a"), "the ids differ");

        assertEquals(
                List.of(new Repeatable(new Claim.SerialRuns()), new Repeatable(new Claim.Restarted("POST /a"))),
                Repeatable.allOf(search.observed()).toList());
        search.assertMet(new Repeatable(new Claim.SerialRuns()));
        search.assertRefuted(
                new Repeatable(new Claim.Restarted("POST /a")),
                "'restart after POST /a' cannot be compared with serial runs: the ids differ");
    }

    @Test
    void aSearchDoesNotWaitForIt() {
        search.trials.add(ScenarioFacts.TrialKind.LIST);
        search.obstruct(new Claim.SerialRuns(), "they end differently");

        assertEquals(List.of("repeatable"), search.evidence().unmet().stream().map(Assessment::name).toList());
        assertEquals(List.of(), search.evidence().missing().awaited());
    }
}
