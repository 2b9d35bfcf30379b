package dev.heddle.jvm.statics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.search.watchdog.Watchdog;
import org.junit.jupiter.api.Test;

class InitializerLockTest {
    private static final int POLLS_UNTIL_RELEASE = 100;

    private InitializerLock lock;
    private int polls;

    /** Returns true if a second user waits for an owner that uses the given CPU time between two polls. */
    private boolean waitsForOwner(long cpuNanosPerPoll) {
        lock = new InitializerLock(3, thread -> {
            if (++polls == POLLS_UNTIL_RELEASE) {
                lock.release();
            }
            return polls * cpuNanosPerPoll;
        });
        assertTrue(lock.acquire("owner"));
        return lock.acquire("second");
    }

    @Test
    void aSlowOwnerKeepsTheLock() {
        assertTrue(waitsForOwner(1));
    }

    @Test
    void nobodyWaitsForABlockedOwner() {
        assertFalse(waitsForOwner(0));

        polls = 0;
        assertFalse(lock.acquire("third"));
        assertEquals(0, polls);
    }

    @Test
    void nobodyWaitsForAnOwnerInAnEndlessLoop() {
        assertFalse(waitsForOwner(Watchdog.stepLimitNanos()));
    }
}
