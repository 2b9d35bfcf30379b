package dev.heddle.awkward;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Test;

/** A test whose task resubmits itself for ever if it has read a flag too early. */
class RacyRetries {
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private volatile boolean ready;

    private void retry(boolean wasReady) {
        CompletableFuture.runAsync(() -> {
            if (wasReady) {
                done.complete(null);
            } else {
                retry(false);
            }
        }, ForkJoinPool.commonPool());
    }

    @Test
    void finishes() {
        new Thread(() -> ready = true).start();
        new Thread(() -> retry(ready)).start();
        done.join();
    }
}
