package dev.heddle.jvm.spin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

/** A loop that sleeps for a millisecond in each turn, and always uses all its slack. */
class IdleTurnsTest {
    private static final long TICK_NANOS = 1_000_000;

    private final IdleTurns loop = new IdleTurns();
    private long nowNanos;
    private int turns;
    private int wakeUps;

    /** @param clockReads returns the reads in a turn, given the number of turns that it is late */
    private void runForTenSeconds(LongUnaryOperator clockReads) {
        while (nowNanos < 10_000 * TICK_NANOS) {
            turns++;
            long waitNanos = loop.endTurn(true, TICK_NANOS);
            if (waitNanos > 0) {
                wakeUps++;
                long slackNanos = loop.slackNanos();
                nowNanos += waitNanos + slackNanos;
                loop.recordTimeout(slackNanos);
                for (long reads = clockReads.applyAsLong(slackNanos / TICK_NANOS); reads > 0; reads--) {
                    loop.recordClockRead();
                }
            }
        }
    }

    @Test
    void aLoopWithoutAClockGetsAllItsTurnsInATenthOfTheSteps() {
        runForTenSeconds(missed -> 0);
        assertEquals(10_000, turns, 10);
        assertEquals(1_000, wakeUps, 30);
    }

    @Test
    void aWheelThatCatchesUpKeepsOversleeping() {
        runForTenSeconds(missed -> 2 + missed);
        assertEquals(1_000, wakeUps, 30);
    }

    @Test
    void aLoopThatDoesNotCatchUpLosesOnlyOneTurn() {
        runForTenSeconds(missed -> 2);
        assertEquals(9_999, turns);
    }

    @Test
    void workEndsTheIdleness() {
        runForTenSeconds(missed -> 0);
        assertEquals(TICK_NANOS, loop.endTurn(false, TICK_NANOS));
        assertFalse(loop.isIdle());
        assertEquals(0, loop.slackNanos());
    }
}
