package dev.heddle.examples.migration;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class MigrationTest {
    @Test
    void theMovePassesWithTheRightSettings() {
        Heddle.settings().executions(4).set("trials", 0).fuzz(() -> MigrationScenario.move(""));
    }

    /** Heddle's own transport, which is faster, shows both mistakes too. */
    @ParameterizedTest
    @ValueSource(strings = {MigrationScenario.DEFAULT_PROTOCOL, MigrationScenario.DEFAULT_PORT})
    void aNodeStaysOutsideWithADefaultOfPekko(String setting) {
        String message = assertThrows(AssertionError.class, () -> Heddle.settings().executions(4).set("trials", 0)
                .minimizeTime(Duration.ofSeconds(5)).fuzz(() -> MigrationScenario.move(setting))).getMessage();

        assertTrue(message.startsWith("reunited violated"), message);
    }
}
