package dev.heddle.awkward.threads;

import java.util.List;
import java.util.Vector;
import org.junit.jupiter.api.Test;

/** A test that deadlocks in the default schedule, on a lock that Heddle does not simulate. */
class DeadlocksInVector {
    @Test
    synchronized void deadlocks() throws InterruptedException {
        List<String> items = new Vector<>(List.of("item"));
        new Thread(() -> items.forEach(this::read)).start();
        Thread.sleep(1_000);
        items.clear();
    }

    private synchronized void read(String item) {}
}
