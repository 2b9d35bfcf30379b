package dev.heddle.awkward;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A correct test whose threads compete for the lock of a queue, some of them after a signal. */
class BusyPool {

    @Test
    void runsAllTasks() throws InterruptedException {
        ExecutorService pool = Executors.newFixedThreadPool(4);
        AtomicInteger done = new AtomicInteger();
        for (int i = 0; i < 20; i++) {
            pool.submit(done::incrementAndGet);
        }
        pool.shutdown();

        assertTrue(pool.awaitTermination(2, TimeUnit.SECONDS));
        assertEquals(20, done.get());
    }
}
