package dev.heddle.jvm.spin;

import dev.heddle.harness.world.delivery.SimulatedTime;

/**
 * The turns of a thread that keeps waking from short waits without anything to do, such as a timer wheel, a poll or an
 * agent that has backed off. A turn is <i>quiet</i> if it begins with a timeout, and creates no message, timer or task.
 *
 * <p>Handing over to a thread costs far more than such a turn. So a thread that has been quiet for a while oversleeps,
 * by at most an ordinary stall, and then makes up for all missed turns in one step:
 *
 * <ul>
 * <li>If it reads no clock, it cannot tell, and its next waits return at once.
 * <li>If it works towards deadlines, as a timer wheel does, it catches up by itself. That shows in its clock reads.
 * <li>Any other thread would lose turns, so it stops oversleeping.
 * </ul>
 *
 * <p>A thread never oversleeps another step of its node, so other threads find it where it would have been.
 */
public final class IdleTurns {
    /** The longest wait that counts as a turn of an idle loop. */
    private static final long LONGEST_WAIT_NANOS = SimulatedTime.STALL_NANOS;
    /** The ratio of the quiet time to the slack. A real sleep of a millisecond is late by about as much. */
    private static final int QUIET_TO_SLACK_RATIO = 10;
    /** The quiet turns in a row that make a loop idle. */
    private static final int MIN_QUIET_TURNS = 8;

    private int quietTurns;
    private long quietNanos;
    private int clockReads;
    /** The clock reads of the last turn that began on time. */
    private int usualClockReads;
    private boolean losesTurns;

    /** The length of the last wait. */
    private long waitNanos;
    /** The time by which that wait was late, less the turns that the thread has made up for. */
    private long lateNanos;

    public void recordClockRead() {
        clockReads++;
    }

    /** Records that a wait has timed out, the given nanoseconds after its deadline. */
    public void recordTimeout(long overdueNanos) {
        clockReads = 0;
        if (overdueNanos > SimulatedTime.STALL_NANOS) {
            // A fault has paused the node, which costs a real thread its turns too.
            reset();
        } else {
            lateNanos = overdueNanos;
        }
    }

    /**
     * Ends a turn. Returns the nanoseconds that the thread must wait, which are 0 if it has overslept that wait.
     *
     * @param nanos the length of the wait that the thread asks for
     */
    public long endTurn(boolean wasQuiet, long nanos) {
        if (!wasQuiet || nanos > LONGEST_WAIT_NANOS) {
            reset();
            return nanos;
        }
        quietTurns++;
        quietNanos += nanos;
        if (lateNanos == 0) {
            usualClockReads = clockReads;
        } else if (clockReads > 0) {
            checkCatchUp();
        }
        long coveredNanos = nanos == waitNanos ? Math.min(nanos, lateNanos) : 0;
        lateNanos = coveredNanos == nanos ? lateNanos - nanos : 0;
        waitNanos = nanos;
        return nanos - coveredNanos;
    }

    /** A loop that catches up reads the clock for each turn that it has missed. Half of that leaves room for jitter. */
    private void checkCatchUp() {
        long missedTurns = lateNanos / waitNanos;
        losesTurns |= 2L * (clockReads - usualClockReads) < missedTurns;
        quietNanos += lateNanos;
        lateNanos = 0;
    }

    private void reset() {
        quietTurns = 0;
        quietNanos = 0;
        lateNanos = 0;
        waitNanos = 0;
        losesTurns = false;
    }

    public boolean isIdle() {
        return quietTurns >= MIN_QUIET_TURNS;
    }

    /** Returns the nanoseconds by which the thread may oversleep its next wait: a whole number of turns. */
    public long slackNanos() {
        if (!isIdle() || losesTurns) {
            return 0;
        }
        long nanos = Math.min(quietNanos / QUIET_TO_SLACK_RATIO, SimulatedTime.STALL_NANOS - waitNanos);
        return nanos / waitNanos * waitNanos;
    }
}
