package dev.heddle.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StatusLogTest {
    private static final Duration OFTEN = Duration.ofMillis(1);

    @Test
    void repeatsTheStatus() throws InterruptedException {
        BlockingQueue<String> log = new LinkedBlockingQueue<>();
        try (StatusDisplay status = new StatusLog(log::add, Duration.ZERO, OFTEN)) {
            status.progress("7 executions");
            assertEquals("7 executions", log.take());
            assertEquals("7 executions", log.take());
        }
    }

    @Test
    void aBlockedLogDelaysNobodyAndItsThreadEnds() throws InterruptedException {
        CompletableFuture<Thread> writer = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        try (StatusDisplay status = new StatusLog(line -> {
            writer.complete(Thread.currentThread());
            released.join();
        }, Duration.ZERO, OFTEN)) {
            status.progress("7 executions");
            writer.join();
            status.progress("8 executions");
        }
        released.complete(null);
        writer.join().join();
        assertFalse(writer.join().isAlive());
    }
}
