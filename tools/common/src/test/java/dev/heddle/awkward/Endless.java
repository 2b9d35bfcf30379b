package dev.heddle.awkward;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.math.BigInteger;
import java.time.Duration;
import java.time.LocalDate;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Tests that do not end in Heddle, beside one that passes. */
@TestMethodOrder(MethodOrderer.MethodName.class)
class Endless {

    @Test
    void computesForever() {
        assertTimeoutPreemptively(Duration.ofSeconds(1), () -> {
            long value = 1;
            while (value != 0) {
                value |= 1;
            }
        });
    }

    /** Each round takes CPU time but hardly any simulated time, so no other limit ends the loop. */
    @Test
    void napsForever() {
        assertTimeoutPreemptively(Duration.ofSeconds(1), () -> {
            while (BigInteger.TEN.pow(100_000).signum() > 0) {
                LockSupport.parkNanos(1);
            }
        });
    }

    @Test
    void needsTheRealDate() {
        long day = LocalDate.now().toEpochDay();
        for (long simulated = LocalDate.of(2026, 1, 1).toEpochDay(); day == simulated;) {
            day |= 0;
        }
    }

    @Test
    void passes() {
        assertEquals(4, 2 + 2);
    }
}
