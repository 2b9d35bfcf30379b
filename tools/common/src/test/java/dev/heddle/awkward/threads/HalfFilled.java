package dev.heddle.awkward.threads;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** A test that reads a map while another thread fills it. */
class HalfFilled {

    @Test
    void expectsAllEntriesOrNone() {
        Map<String, Integer> prices = new ConcurrentHashMap<>();
        Thread writer = new Thread(() -> {
            prices.put("tin", 1);
            prices.put("gold", 9);
        }, "writer");
        writer.start();
        Thread.yield();
        assertNotEquals(1, prices.size());
    }
}
