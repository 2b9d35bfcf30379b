package dev.heddle.awkward;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** A flaky test that has a second failure of the same type in some orders, if a system property is set. */
public class Regressing {
    @Test
    void pays() throws InterruptedException {
        AtomicBoolean mailed = new AtomicBoolean();
        new Thread(() -> mailed.set(true)).start();
        Thread.sleep(1);
        // This assertion fails in the saved order, so that only further schedules reach the next one.
        assertTrue(mailed.get());
        assertFalse(Boolean.getBoolean("regression") && Math.random() < 0.3, "charged twice");
    }
}
