package dev.heddle.awkward;

import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** A test that passes without Heddle, although a thread that it starts loops for ever. */
class Background {

    @Test
    void leavesALoopBehind() throws InterruptedException {
        CountDownLatch answered = new CountDownLatch(1);
        new Thread(() -> {
            answered.countDown();
            int round = 0;
            while (round < 10) {
                round *= 2;
            }
        }).start();
        answered.await();
    }
}
