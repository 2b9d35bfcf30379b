package dev.heddle.awkward;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests that expect a thread to have run, after work that takes no simulated time. */
public class Computing {
    private static final int MANY = 120_000_000;
    private static final int FEW = 3_000_000;

    private final AtomicBoolean hasRun = new AtomicBoolean();

    private void startThread() {
        new Thread(() -> hasRun.set(true)).start();
    }

    private static long sumOfSquares(int count) {
        long sum = 0;
        for (long i = 0; i < count; i++) {
            sum += i * i;
        }
        return sum;
    }

    @Test
    void afterALongLoop() {
        startThread();
        assertTrue(sumOfSquares(MANY) != 0 && hasRun.get());
    }

    @Test
    void afterAShortStream() {
        startThread();
        assertTrue(LongStream.range(0, FEW).map(i -> i * i).sum() != 0 && hasRun.get());
    }

    @Test
    void afterAShortLoop() {
        startThread();
        assertTrue(sumOfSquares(FEW) != 0 && hasRun.get());
    }

    @Test
    void afterASleep() throws InterruptedException {
        startThread();
        Thread.sleep(3);
        assertTrue(hasRun.get());
    }
}
