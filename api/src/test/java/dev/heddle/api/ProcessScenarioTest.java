package dev.heddle.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.heddle.api.internal.Definition;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class ProcessScenarioTest {
    private final Scenario scenario = Scenario.processes(2, () -> {});

    private static void assertRefused(String message, Executable change) {
        assertEquals(message, assertThrows(IllegalArgumentException.class, change).getMessage());
    }

    @Test
    void theMachinesOfClientsFollowTheApplication() {
        assertEquals(List.of("n1", "n2", "shopper"), Definition.of(scenario.client("shopper", session -> {})).nodes());
    }

    @Test
    void aClientNeedsANameOfItsOwn() {
        assertRefused("two nodes are named 'n1'; give each its own name", () -> scenario.client("n1", session -> {}));
        assertRefused("the name 'c1' is reserved; give the client another one",
                () -> scenario.client("c1", session -> {}));
    }

    @Test
    void anApplicationIsNoServer() {
        assertRefused("'app' is not a server; create it with Scenario.server(…), or pass it to Scenario.processes(…)",
                () -> scenario.uses(Scenario.process("app", arguments -> {})));
    }

    @Test
    void theFairEndLastsUntilTheLatestDeadline() {
        scenario.settles(Duration.ofSeconds(5)).eventually("done", Duration.ofSeconds(9), states -> true);
        assertEquals(Duration.ofSeconds(9), Definition.of(scenario).fairEnd());
    }
}
