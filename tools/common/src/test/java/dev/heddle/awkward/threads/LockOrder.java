package dev.heddle.awkward.threads;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Tests whose threads take two locks in opposite orders. They deadlock unless one thread is late. */
class LockOrder {
    private final Object left = new Object();
    private final Object right = new Object();

    private static Thread locking(String name, Object outer, Object inner) {
        Thread thread = new Thread(() -> {
            synchronized (outer) {
                LockSupport.parkNanos(10_000);
                synchronized (inner) {
                    inner.notifyAll();
                }
            }
        }, name);
        thread.start();
        return thread;
    }

    @Test
    void hangs() throws InterruptedException {
        locking("a", left, right);
        locking("b", right, left).join();
    }

    @Test
    void timesOut() throws InterruptedException {
        locking("c", left, right);
        Thread thread = locking("d", right, left);
        thread.join(1_000);
        assertFalse(thread.isAlive());
    }
}
