package dev.heddle.awkward;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.jvm.lang.AccessInstructions;
import org.junit.jupiter.api.Test;

/** Sound tests whose threads call a mock in a loop. */
class SlowLoops {
    private volatile boolean stopped;
    private int calls;

    @Test
    void finishesInTime() throws InterruptedException {
        Thread worker = start(400_000);
        worker.join(8_000);
        assertFalse(worker.isAlive());
    }

    @Test
    void polls() throws InterruptedException {
        Thread worker = start(Integer.MAX_VALUE);
        Thread.sleep(100);
        stopped = true;
        worker.join();
    }

    @Test
    void countsPolls() throws InterruptedException {
        polls();
        assertTrue(calls > 3_000);
    }

    private Thread start(int limit) {
        Thread worker = new Thread(() -> {
            while (!stopped && calls++ < limit) {
                AccessInstructions.callMock(this);
            }
        });
        worker.start();
        return worker;
    }
}
