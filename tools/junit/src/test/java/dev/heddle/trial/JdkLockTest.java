package dev.heddle.trial;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.Fault;
import dev.heddle.api.HttpReply;
import dev.heddle.api.Scenario;
import dev.heddle.api.http.HttpService;
import dev.heddle.harness.search.watchdog.Watchdog;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.Vector;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junitpioneer.jupiter.SetSystemProperty;

/** Scenarios in which a preemption or a fault makes a thread wait while it holds an unsimulated lock. */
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
    void aPreemptionMakesAScenarioInconclusiveAndNotUnsupported() {
        String message = assertThrows(Throwable.class, () -> Heddle.settings().seed(1).executions(10).jobs(1)
                .fuzz(() -> Scenario.processes(1, () -> clearWhileReading(false)))).getMessage();
        assertTrue(message.contains(".waives(\"finished:abandoned\")"), message);

        Heddle.settings().seed(1).executions(10).jobs(1)
                .fuzz(() -> Scenario.processes(1, () -> clearWhileReading(false)).waives("finished:abandoned"));
    }

    private static void clearAfterUpload() throws InterruptedException {
        List<String> items = new Vector<>(List.of("item"));
        Thread uploader = new Thread(() -> items.forEach(item -> {
            try (InputStream reply = URI.create("http://store:8080/" + item).toURL().openStream()) {
                reply.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }), "uploader");
        uploader.start();
        Thread.sleep(100);
        items.clear();
        uploader.join();
    }

    @Test
    void theSearchGoesOnAfterASlowCallAndCountsAndEndsTheBlockedExecutions() throws InterruptedException {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        String message = assertThrows(Throwable.class, () -> Heddle.settings().seed(1).executions(10).jobs(1)
                .fuzz(() -> Scenario.processes(1, JdkLockTest::clearAfterUpload)
                        .uses(HttpService.of("http://store:8080", request -> new HttpReply(200, "")))
                        .tolerates(Fault.SLOW_SERVICE)))
                .getMessage();
        assertTrue(message.contains("of 10 executions, a thread blocked on a JDK lock"), message);
        assertTrue(message.matches("(?s).*\\(fuzz seed 1, \\d executions?\\)"), message);

        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (!before.contains(thread)
                    && thread.getName().matches("uploader|main|heddle-(watched|execution|unblock)")) {
                thread.join(30_000);
                assertFalse(thread.isAlive(), () -> thread + " is at " + List.of(thread.getStackTrace()));
            }
        }
    }

    @Test
    void aDeadlockIsStillReported() {
        String message = assertThrows(Throwable.class, () -> Heddle.settings().seed(1).executions(10).jobs(1)
                .fuzz(() -> Scenario.processes(1, () -> clearWhileReading(true)))).getMessage();
        assertTrue(message.contains("main waits for a JDK lock held by reader"), message);
    }
}
