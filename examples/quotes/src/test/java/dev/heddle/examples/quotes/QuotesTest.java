package dev.heddle.examples.quotes;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class QuotesTest {
    @Test
    void recoversWithARetryBudget() {
        Heddle.settings().executions(1).fuzz(() -> QuotesScenario.quotes(false));
    }

    @Test
    @Tag("slow")
    void staysDownWithoutOne() {
        String message = assertThrows(AssertionError.class, () -> Heddle.settings().executions(1)
                .minimizeTime(Duration.ofSeconds(10)).fuzz(() -> QuotesScenario.quotes(true))).getMessage();

        assertTrue(message.startsWith("recovers-under-load violated"), message);
        assertTrue(message.contains("1.0 before the fault, and 4.0 at the end"), message);
    }
}
