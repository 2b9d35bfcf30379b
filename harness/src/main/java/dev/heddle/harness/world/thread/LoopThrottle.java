package dev.heddle.harness.world.thread;

/**
 * The policy by which one execution omits iterations of slow loops, such as those that poll a mock. Throttling saves
 * CPU time, but a loop that does real work may miss its deadline. A failure must therefore be confirmed without it.
 */
public final class LoopThrottle {
    private static final long LONG_LOOP_NANOS = 2_000_000_000;

    private final Mode mode;
    private volatile boolean used;
    private volatile boolean progress;

    /** The loops to throttle. */
    public enum Mode {
        OFF,
        LONG_LOOPS,
        /** Long loops, and any loop while all other threads wait. */
        EAGER
    }

    public LoopThrottle(Mode mode) {
        this.mode = mode;
    }

    /**
     * Returns true if a loop should pause now, instead of running until its next pause is due.
     *
     * @param loopNanos the simulated time that the loop has taken so far
     * @param alone true if nothing else runs during the pause
     */
    public boolean trySkip(long loopNanos, boolean alone) {
        boolean skips = mode == Mode.EAGER && alone || mode != Mode.OFF && loopNanos >= LONG_LOOP_NANOS;
        used |= skips;
        return skips;
    }

    /** Records that a loop ended or woke a thread in iterations that {@link Mode#EAGER} would have omitted. */
    public void recordProgress() {
        progress = true;
    }

    /** Returns true if any iterations were omitted. */
    public boolean wasUsed() {
        return used;
    }

    /** Returns the mode for further executions of the same program. */
    public Mode nextMode() {
        return progress ? Mode.LONG_LOOPS : Mode.EAGER;
    }
}
