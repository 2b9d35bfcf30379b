package dev.heddle.examples.scoreboard.races;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A test sleeps for 20 ms instead of waiting for ten records, which two threads parse and store in turn. No other order
 * of the steps fails it: several steps have to be slow while nothing else can run.
 */
class SleepForPipeline extends RacyTests {
    @Override
    void check(boolean fixed) throws Exception {
        ExecutorService parser = Executors.newSingleThreadExecutor();
        ExecutorService writer = Executors.newSingleThreadExecutor();
        CompletableFuture<Integer> stored = CompletableFuture.completedFuture(0);
        for (int i = 0; i < 10; i++) {
            stored = stored.thenApplyAsync(count -> count, parser).thenApplyAsync(count -> count + 1, writer);
        }
        Thread.sleep(20);
        int seen = fixed ? stored.get() : stored.getNow(0);
        stored.get();
        parser.shutdown();
        writer.shutdown();
        assertEquals(10, seen);
    }
}
