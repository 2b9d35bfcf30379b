package dev.heddle.trial;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.Scenario;
import dev.heddle.harness.search.watchdog.Watchdog;
import java.util.List;
import java.util.Vector;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junitpioneer.jupiter.SetSystemProperty;

/** Scenarios in which a preemption makes a thread wait while it holds a lock that Heddle does not simulate. */
@Tag("long")
@SetSystemProperty(key = Watchdog.PROPERTY, value = "1s")
class JdkLockTest {
    private static volatile int count;

    private static void clearWhileReading(boolean nested) throws InterruptedException {
        List<String> items = new Vector<>(List.of("item"));
        Object lock = new Object();
        Thread reader = new Thread(() -> items.forEach(item -> {
            synchronized (lock) {
                count++;
            }
        }), "reader");
        reader.start();
        synchronized (lock) {
            count++;
            if (nested) {
                items.clear();
            }
        }
        items.clear();
        reader.join();
    }

    @Test
    void aPreemptionDoesNotMakeAScenarioUnsupported() {
        Heddle.settings().seed(1).executions(10).jobs(1)
                .fuzz(() -> Scenario.processes(1, () -> clearWhileReading(false)));
    }

    @Test
    void aDeadlockIsStillReported() {
        String message = assertThrows(Throwable.class, () -> Heddle.settings().seed(1).executions(10).jobs(1)
                .fuzz(() -> Scenario.processes(1, () -> clearWhileReading(true)))).getMessage();
        assertTrue(message.contains("main waits for a JDK lock held by reader"), message);
    }
}
