package dev.heddle.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class ProcessScenarioTest {
    private final ProcessScenario scenario = Scenario.processes(2, () -> {});

    private static void assertRefused(String message, Executable change) {
        assertEquals(message, assertThrows(IllegalArgumentException.class, change).getMessage());
    }

    @Test
    void theMachinesOfClientsFollowTheApplication() {
        assertEquals(List.of("n1", "n2", "shopper"),
                ScenarioSpec.of(scenario.client("shopper", session -> {})).nodeNames());
    }

    @Test
    void aClientNeedsANameOfItsOwn() {
        assertRefused("two nodes are named 'n1'; names must be unique", () -> scenario.client("n1", session -> {}));
        assertRefused("the name 'c1' is reserved; choose another client name",
                () -> scenario.client("c1", session -> {}));
    }

    @Test
    void anApplicationIsNoServer() {
        assertRefused("'app' is not a server; create it with Scenario.server(…), or pass it to Scenario.processes(…)",
                () -> scenario.uses(Scenario.process("app", arguments -> {})));
    }

    @Test
    void aCallWhoseResultIsIgnoredHasItsEffect() {
        Program old = Program.fromMaven("shop.Main", "com.example:shop:1");
        ProcessSpec app = Scenario.process("app", arguments -> {}).upgradesFrom(old);
        Scenario own = Scenario.processes(app);
        Property.Linearizable model = Property.linearizable(0, (state, command, reply) -> state);

        own.check(model);
        app.env("ROLE", "backend");
        old.beforeScenarioClassPath();
        model.maxSteps(7);

        ProcessSpec.Settings settings = ScenarioSpec.settingsOf(ScenarioSpec.of(own).nodes().get(0));
        assertEquals(Map.of("ROLE", "backend"), settings.environment);
        assertTrue(settings.old.sources().beforeScenario());
        assertEquals(7, ((PropertySpec.Model<?>) ScenarioSpec.of(own).properties.get(0)).bound);
    }

    @Test
    void servicesOnOneHostGetDistinctNodes() {
        scenario.uses(Service.node("db.example.com", 1, () -> {}), Service.node("db.example.com", 2, () -> {}));
        assertEquals(List.of("n1", "n2", "db", "db-2"), ScenarioSpec.of(scenario).nodeNames());
    }

    @Test
    void aFakeBelongsToTheScenarioWhoseMethodCreatesIt() {
        Scenario.fake(AutoCloseable.class, () -> () -> {});
        ScenarioSpec spec = ScenarioSpec.ofMethod(() -> {
            Scenario.fake(Runnable.class, () -> () -> {});
            return scenario;
        });
        assertEquals("[Runnable]", spec.services.toString());
    }
}
