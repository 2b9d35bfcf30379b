package dev.heddle.examples.scoreboard.races;

import java.util.concurrent.CountDownLatch;

/**
 * A worker checks its stop flag outside of the lock, misses the only signal, and waits forever. The test does not
 * join it.
 *
 * <p>Plain JUnit passes this test, so the bug is found only if Heddle reports the thread.
 */
class WorkerNeverStops extends RacyTests {
    private volatile boolean stopping;

    @Override
    void check(boolean fixed) throws Exception {
        CountDownLatch running = new CountDownLatch(1);
        new Thread(() -> {
            running.countDown();
            while (!stopping) {
                // The race window is here.
                synchronized (this) {
                    try {
                        if (!fixed || !stopping) {
                            wait();
                        }
                    } catch (InterruptedException e) {
                        return;
                    }
                }
            }
        }, "uploader").start();
        running.await();
        synchronized (this) {
            stopping = true;
            notifyAll();
        }
    }
}
