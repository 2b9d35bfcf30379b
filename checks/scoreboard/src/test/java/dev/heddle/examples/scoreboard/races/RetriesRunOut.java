package dev.heddle.examples.scoreboard.races;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * An optimistic update gives up after five conflicts. Another writer must intervene between its read and its write
 * five times in a row.
 */
class RetriesRunOut extends RacyTests {
    @Override
    void check(boolean fixed) throws Exception {
        AtomicInteger stock = new AtomicInteger();
        together(() -> {
            for (int attempt = 0; fixed || attempt < 5; attempt++) {
                int seen = stock.get();
                // The race window is here.
                if (stock.compareAndSet(seen, seen + 100)) {
                    return;
                }
            }
        }, () -> {
            for (int i = 0; i < 20; i++) {
                stock.incrementAndGet();
            }
        });
        assertEquals(120, stock.get());
    }
}
