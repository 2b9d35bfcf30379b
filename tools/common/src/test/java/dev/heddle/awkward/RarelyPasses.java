package dev.heddle.awkward;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A test that fails in the default schedule, and passes in others. */
public class RarelyPasses {
    @Test
    void expectsTheOtherThreadToBeSlow() throws InterruptedException {
        AtomicInteger count = new AtomicInteger();
        new Thread(count::incrementAndGet).start();
        Thread.sleep(1);
        assertEquals(0, count.get());
    }
}
