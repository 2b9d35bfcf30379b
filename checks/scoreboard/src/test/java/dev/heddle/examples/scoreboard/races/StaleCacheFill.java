package dev.heddle.examples.scoreboard.races;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A reader loads a price and then caches it. If a whole update, whose write takes 2 ms, fits in between, the old
 * price stays in the cache. One preemption is enough, but it must last 2 ms.
 */
class StaleCacheFill extends RacyTests {
    private final Map<String, Integer> cache = new ConcurrentHashMap<>();
    private final AtomicInteger stored = new AtomicInteger(10);

    @Override
    void check(boolean fixed) throws Exception {
        CountDownLatch loaded = new CountDownLatch(1);
        Thread reader = new Thread(() -> {
            int price = stored.get();
            loaded.countDown();
            // The race window is here.
            cache.put("tea", price);
            if (fixed && stored.get() != price) {
                cache.remove("tea");
            }
        });
        reader.start();
        loaded.await();
        Thread.sleep(2);
        stored.set(12);
        cache.remove("tea");
        reader.join();
        assertEquals(12, cache.getOrDefault("tea", 12));
    }
}
