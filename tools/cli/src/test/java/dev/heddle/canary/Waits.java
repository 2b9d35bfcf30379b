package dev.heddle.canary;

import java.util.concurrent.CountDownLatch;

/** Blocks forever in a handler. */
public final class Waits extends Canary {
    public Waits() {
        super(Waits::await);
    }

    private static Object await() {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return "done";
    }
}
