package dev.heddle.examples.network;

import static dev.heddle.examples.network.HttpClients.Library.APACHE;
import static dev.heddle.examples.network.HttpClients.Library.JDK;
import static dev.heddle.examples.network.HttpClients.Library.OKHTTP;
import static dev.heddle.examples.network.HttpClients.Library.PEKKO;
import static dev.heddle.examples.network.HttpClients.scenario;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.fuzz.ScenarioSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each library passes with timeouts and retries, and fails without either. */
@Tag("slow")
class HttpClientsTest {
    @Test
    void apache() {
        onlyTheFirstPasses(() -> scenario(APACHE, true, true), () -> scenario(APACHE, false, true),
                () -> scenario(APACHE, true, false));
    }

    @Test
    void okHttp() {
        onlyTheFirstPasses(() -> scenario(OKHTTP, true, true), () -> scenario(OKHTTP, false, true),
                () -> scenario(OKHTTP, true, false));
    }

    @Test
    void jdk() {
        onlyTheFirstPasses(() -> scenario(JDK, true, true), () -> scenario(JDK, false, true),
                () -> scenario(JDK, true, false));
    }

    @Test
    void pekko() {
        onlyTheFirstPasses(() -> scenario(PEKKO, true, true), () -> scenario(PEKKO, false, true),
                () -> scenario(PEKKO, true, false));
    }

    private static void onlyTheFirstPasses(ScenarioSupplier sound, ScenarioSupplier... unsound) {
        Heddle.settings().executions(40).fuzz(sound);

        for (ScenarioSupplier scenario : unsound) {
            AssertionError found =
                    assertThrows(AssertionError.class, () -> Heddle.settings().executions(40).fuzz(scenario));
            assertTrue(found.getMessage().contains("all-rates violated"), found::getMessage);
        }
    }
}
