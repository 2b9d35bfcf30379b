package dev.heddle.examples.scoreboard.races;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/**
 * An import counts each row before it stores it, and the caller waits only for the count. One preemption is
 * enough, but only in the last of 300 iterations.
 */
class LastRowOfImport extends RacyTests {
    @Override
    void check(boolean fixed) throws Exception {
        int rows = 300;
        Map<Integer, String> table = new ConcurrentHashMap<>();
        CountDownLatch progress = new CountDownLatch(rows);
        Thread importer = new Thread(() -> {
            for (int row = 1; row <= rows; row++) {
                if (!fixed) {
                    progress.countDown();
                }
                // The race window is here, in the last row.
                table.put(row, "customer");
                if (fixed) {
                    progress.countDown();
                }
            }
        });
        importer.start();
        progress.await();
        int seen = table.size();
        importer.join();
        assertEquals(rows, seen);
    }
}
