package dev.heddle.awkward;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A flaky test that starts a real process if a system property is set. */
class FlakyThenUnsupported {
    @Test
    void counts() throws Exception {
        if (Boolean.getBoolean("unsupported")) {
            new ProcessBuilder("no-such-program").start();
        }
        AtomicInteger count = new AtomicInteger();
        new Thread(count::incrementAndGet).start();
        Thread.sleep(1);
        assertEquals(1, count.get());
    }
}
