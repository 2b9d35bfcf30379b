package dev.heddle.runner.obligation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.invariant.Remark.Topic;
import java.util.List;
import org.junit.jupiter.api.Test;

class DatabaseConnectedTest {
    private final FakeSearch search = new FakeSearch();
    private final Obligation connected = new DatabaseConnected("orders");

    @Test
    void aClientMustLogInToThatDatabase() {
        search.remark(Topic.LOGGED_IN, "stock");
        search.assertMissing(connected, "no client ever logged in to the database orders; send a request that uses it,"
                + " or correct its URL, user and password");

        search.remark(Topic.LOGGED_IN, "orders");
        search.assertMet(connected);
    }

    @Test
    void eachDatabaseOfTheScenarioIsRequired() {
        search.checks.add(FakeSearch.builtInCheck("no-crash"));
        search.remark(Topic.CHECKED, "no-crash");
        search.remark(Topic.DATABASE, "orders");
        search.remark(Topic.DATABASE, "stock");
        search.remark(Topic.LOGGED_IN, "stock");

        assertEquals(List.of("connected:orders"), search.evidence().unmet().stream().map(Assessment::name).toList());
    }
}
