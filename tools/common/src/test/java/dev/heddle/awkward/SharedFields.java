package dev.heddle.awkward;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** A test whose threads share plain fields. */
public class SharedFields {
    private int left;
    private int right;

    @Test
    void bothThreadsWrite() throws InterruptedException {
        Runnable writes = () -> {
            left++;
            right++;
        };
        Thread other = new Thread(writes);
        other.start();
        writes.run();
        other.join();
        assertTrue(left > 0 && right > 0);
    }
}
