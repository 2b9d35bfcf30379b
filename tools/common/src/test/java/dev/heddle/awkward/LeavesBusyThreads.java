package dev.heddle.awkward;

import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** A test whose threads would exceed the limits of the next test. */
@TestMethodOrder(MethodOrderer.MethodName.class)
class LeavesBusyThreads {
    private static volatile boolean finished;

    @Test
    void leavesThreads() {
        Runnable endless = () -> {
            while (!finished) {
                continue;
            }
            while (true) {
                continue;
            }
        };
        Thread thread = new Thread(endless);
        thread.setDaemon(true);
        thread.start();
        ForkJoinPool.commonPool().execute(endless);
    }

    @Test
    void sleeps() throws InterruptedException {
        finished = true;
        Thread.sleep(70_000);
    }
}
