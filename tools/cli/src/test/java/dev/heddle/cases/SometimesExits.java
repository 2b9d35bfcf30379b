package dev.heddle.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** A test that ends the JVM if a thread is late, beside one that passes. */
class SometimesExits {
    @Test
    void adds() {
        assertEquals(2, Math.addExact(1, 1));
    }

    @Test
    void races() throws InterruptedException {
        AtomicBoolean loaded = new AtomicBoolean();
        Thread loader = new Thread(() -> loaded.set(true));
        Thread user = new Thread(() -> {
            if (!loaded.get()) {
                Runtime.getRuntime().exit(0);
            }
        });
        loader.start();
        user.start();
        loader.join();
        user.join();
    }
}
