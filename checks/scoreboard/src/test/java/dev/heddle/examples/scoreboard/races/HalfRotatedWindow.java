package dev.heddle.examples.scoreboard.races;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicInteger;

/** One thread rotates the buckets of a sliding window while another sums them. Both only loop over an array. */
class HalfRotatedWindow extends RacyTests {
    private static void rotate(int[] buckets) {
        for (int i = 1; i < buckets.length; i++) {
            int swapped = buckets[i];
            buckets[i] = buckets[i - 1];
            buckets[i - 1] = swapped;
        }
    }

    private static int sum(int[] buckets) {
        int sum = 0;
        for (int bucket : buckets) {
            sum += bucket;
        }
        return sum;
    }

    @Override
    void check(boolean fixed) throws Exception {
        int[] buckets = {1, 2, 3, 4, 5, 6, 7, 8};
        AtomicInteger seen = new AtomicInteger();
        together(() -> {
            synchronized (fixed ? this : new Object()) {
                rotate(buckets);
            }
        }, () -> {
            synchronized (fixed ? this : new Object()) {
                seen.set(sum(buckets));
            }
        });
        assertEquals(36, seen.get());
    }
}
