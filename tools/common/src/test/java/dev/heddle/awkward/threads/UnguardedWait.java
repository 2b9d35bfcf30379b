package dev.heddle.awkward.threads;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** A test that waits without a loop, so that only a spurious wake-up breaks it. */
class UnguardedWait {
    private boolean replied;

    @Test
    @SuppressWarnings("WaitNotInLoop")
    synchronized void expectsAReply() throws InterruptedException {
        new Thread(this::reply).start();
        wait();
        assertTrue(replied);
    }

    private synchronized void reply() {
        replied = true;
        notifyAll();
    }
}
