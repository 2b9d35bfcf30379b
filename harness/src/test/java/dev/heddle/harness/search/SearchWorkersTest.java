package dev.heddle.harness.search;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SearchWorkersTest {
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    @Test
    void anErrorOfOneWorkerStopsTheOthers() {
        AtomicBoolean first = new AtomicBoolean(true);
        Error error = new Error("broken");
        SearchWorkers workers = new SearchWorkers(() -> released.complete(null));

        assertSame(error, assertThrows(IllegalStateException.class, () -> workers.run(3, () -> {
            if (first.getAndSet(false)) {
                throw error;
            }
            released.join();
        }, () -> {})).getCause());
        assertTrue(released.isDone());
    }

    @Test
    void aWorkerThatIgnoresAStopIsAbandoned() {
        SearchWorkers workers = new SearchWorkers(() -> {});

        workers.run(1, released::join, workers::stop);

        assertTrue(released.complete(null), "the worker is still waiting");
    }
}
