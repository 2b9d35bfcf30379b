package dev.heddle.examples.existing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.junit.Simulated;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A test as a user would write it, with one annotation. Without Heddle it would take five minutes. */
class SimulatedTest {
    @Test
    @Timeout(value = 6, unit = TimeUnit.MINUTES)
    @Simulated(executions = 3)
    void waitsInSimulatedTime() throws Exception {
        long start = System.nanoTime();
        CompletableFuture.runAsync(() -> {}, CompletableFuture.delayedExecutor(5, TimeUnit.MINUTES)).get();
        assertEquals(5, TimeUnit.NANOSECONDS.toMinutes(System.nanoTime() - start));
    }
}
