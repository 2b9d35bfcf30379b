package dev.heddle.system.definition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.heddle.api.Setup;
import dev.heddle.harness.run.TargetFactory;
import dev.heddle.harness.schedule.NetworkKind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SetupTest {
    private enum Retries {
        OFF, ON, FOREVER
    }

    private static ScenarioSetup with(Map<String, String> options) {
        return new ScenarioSetup(3, NetworkKind.FIFO, List.of(), new TreeMap<>(options));
    }

    private static Retries retries(Setup setup) {
        return setup.option("retries", "clients repeat requests", Retries.OFF);
    }

    @Test
    void theValuesOfAnOptionAreTheConstantsOfItsEnum() {
        assertEquals(Retries.OFF, retries(with(Map.of())));
        assertEquals(Retries.FOREVER, retries(with(Map.of("retries", "forever"))));
        assertEquals(Retries.ON, retries(with(Map.of("retries", ""))));
        assertEquals("option retries must be one of off, on, forever, not 'never'",
                assertThrows(IllegalArgumentException.class, () -> retries(with(Map.of("retries", "never"))))
                        .getMessage());
    }

    @Test
    void anOptionIsListedWithItsValuesAndItsDefault() {
        ScenarioSetup setup = with(Map.of());
        retries(setup);
        assertEquals(List.of(new TargetFactory.Option("retries", "off|on|forever", "clients repeat requests; off")),
                setup.knownOptions());
    }
}
