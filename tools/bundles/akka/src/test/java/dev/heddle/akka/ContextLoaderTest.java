package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.schedule.NetworkKind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ContextLoaderTest {
    @Test
    void scenarioMethodRunsWithTheClassLoaderOfTheApplication() {
        assertEquals(List.of("own-class"), Rig.target("NeedsContextLoader", 1, NetworkKind.FIFO, Map.of()).nodes());
    }
}
