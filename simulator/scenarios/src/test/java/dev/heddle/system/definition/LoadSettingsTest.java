package dev.heddle.system.definition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.api.ProcessScenario;
import dev.heddle.api.Property;
import dev.heddle.api.Scenario;
import dev.heddle.api.ScenarioSpec;
import dev.heddle.harness.inject.command.StatedLoad;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LoadSettingsTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final ProcessScenario scenario = Scenario.processes(1, () -> {});

    private StatedLoad load() {
        return LoadSettings.of(ScenarioSpec.of(scenario)).orElseThrow();
    }

    private void assertRejected(String advice) {
        String message = assertThrows(IllegalArgumentException.class, this::load).getMessage();
        assertTrue(message.contains(advice), message);
    }

    @Test
    void theDefaultDeadlineIsAtLeastTheRecoveryTime() {
        scenario.clientsSend(rng -> "GET /").load(5);
        assertEquals(Duration.ofMinutes(2), load().goal().deadline());

        scenario.recoversWithin(Duration.ofMinutes(3));
        assertEquals(Duration.ofMinutes(3), load().goal().deadline());

        scenario.check(Property.recoversUnderLoad(MINUTE, MINUTE));
        assertEquals(MINUTE, load().goal().deadline());
    }

    @Test
    void thePropertyNeedsALoadAndALoadNeedsRequests() {
        scenario.check(Property.recoversUnderLoad(MINUTE, MINUTE));
        assertRejected(".load(50)");

        scenario.load(5);
        assertRejected("clientsSend");
    }
}
