package dev.heddle.examples.scoreboard.races;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicStampedReference;

/**
 * A lock-free pool of buffers has the ABA problem. While one thread is about to take the first buffer, another takes
 * two and returns the first. The second buffer is then handed out twice.
 */
class RecycledBuffer extends RacyTests {
    private final AtomicIntegerArray next = new AtomicIntegerArray(new int[] {1, 2, 3, 4, 5, 5});
    private final AtomicStampedReference<Integer> first = new AtomicStampedReference<>(0, 0);
    private int stampStep;

    private int take() {
        while (true) {
            int stamp = first.getStamp();
            Integer buffer = first.getReference();
            if (first.compareAndSet(buffer, next.get(buffer), stamp, stamp + stampStep)) {
                return buffer;
            }
        }
    }

    private void giveBack(int buffer) {
        while (true) {
            int stamp = first.getStamp();
            Integer old = first.getReference();
            next.set(buffer, old);
            if (first.compareAndSet(old, buffer, stamp, stamp + stampStep)) {
                return;
            }
        }
    }

    @Override
    void check(boolean fixed) throws Exception {
        stampStep = fixed ? 1 : 0;
        AtomicIntegerArray owners = new AtomicIntegerArray(next.length());
        together(() -> owners.incrementAndGet(take()), () -> {
            int scratch = take();
            owners.incrementAndGet(take());
            giveBack(scratch);
        });
        assertEquals(1, owners.incrementAndGet(take()));
    }
}
