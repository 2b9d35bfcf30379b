package dev.heddle.awkward;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests with and without concurrency, one of which is flaky. */
public class Mixed {
    @Test
    void adds() {
        assertEquals(2, Math.addExact(1, 1));
    }

    @Test
    void sleeps() throws InterruptedException {
        Thread.sleep(100);
    }

    @Test
    void joins() throws InterruptedException {
        AtomicInteger count = new AtomicInteger();
        Thread other = new Thread(count::incrementAndGet);
        other.start();
        count.incrementAndGet();
        other.join();
        assertEquals(2, count.get());
    }

    @Test
    void waitsTooBriefly() throws InterruptedException {
        AtomicInteger count = new AtomicInteger();
        new Thread(count::incrementAndGet).start();
        Thread.sleep(1);
        assertEquals(1, count.get());
    }
}
