package dev.heddle.examples.migration;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.fuzz.Fuzzer;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

@Tag("long")
class MigrationTest {
    @Test
    void theMovePassesWithTheRightSettings() {
        brief().fuzz(() -> MigrationScenario.move(""));
    }

    /** Heddle's own transport, which is faster, shows both mistakes too. */
    @Test
    void aNodeStaysOutsideWithPekkosProtocolName() {
        assertSplits(() -> brief().fuzz(() -> MigrationScenario.move(MigrationScenario.DEFAULT_PROTOCOL)));
    }

    @Test
    void aNodeStaysOutsideWithPekkosPort() {
        assertSplits(() -> brief().fuzz(() -> MigrationScenario.move(MigrationScenario.DEFAULT_PORT)));
    }

    private static Fuzzer brief() {
        return Heddle.settings().executions(4).set("trials", 0).minimizeTime(Duration.ofSeconds(5));
    }

    private static void assertSplits(Executable search) {
        String message = assertThrows(AssertionError.class, search).getMessage();

        assertTrue(message.startsWith("reunited violated"), message);
    }
}
