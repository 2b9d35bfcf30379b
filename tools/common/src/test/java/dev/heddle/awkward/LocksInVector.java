package dev.heddle.awkward;

import java.util.List;
import java.util.Vector;
import org.junit.jupiter.api.Test;

/** Tests in which a preemption makes a thread wait while it holds a lock that Heddle does not simulate. */
class LocksInVector {
    private final List<String> items = new Vector<>(List.of("item"));
    private volatile int count;

    @Test
    void sound() throws InterruptedException {
        Thread reader = startReader();
        synchronized (this) {
            count++;
        }
        items.clear();
        reader.join();
    }

    @Test
    void deadlocks() throws InterruptedException {
        Thread reader = startReader();
        synchronized (this) {
            count++;
            items.clear();
        }
        reader.join();
    }

    private Thread startReader() {
        Thread reader = new Thread(() -> items.forEach(item -> {
            synchronized (this) {
                count++;
            }
        }), "reader");
        reader.start();
        return reader;
    }
}
