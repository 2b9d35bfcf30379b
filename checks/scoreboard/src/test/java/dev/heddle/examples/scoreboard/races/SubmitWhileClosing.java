package dev.heddle.examples.scoreboard.races;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A job is accepted but never run. Between the submitter's check and its insertion, one thread must close the queue,
 * and then a third must drain it for the last time.
 */
class SubmitWhileClosing extends RacyTests {
    private final Queue<Integer> jobs = new ConcurrentLinkedQueue<>();
    private final AtomicInteger open = new AtomicInteger();
    private volatile boolean closed;
    private volatile boolean drained;

    private void submit(int job, boolean fixed) {
        if (!closed) {
            jobs.add(job);
            open.addAndGet(fixed && closed && jobs.remove(job) ? 0 : 1);
        }
    }

    private void drainIfClosed() {
        if (closed && !drained) {
            drained = true;
            while (jobs.poll() != null) {
                open.decrementAndGet();
            }
        }
    }

    @Override
    void check(boolean fixed) throws Exception {
        together(() -> {
            for (int job = 0; job < 10; job++) {
                submit(job, fixed);
            }
        }, this::drainIfClosed, () -> closed = true);
        drainIfClosed();
        assertEquals(0, open.get());
    }
}
