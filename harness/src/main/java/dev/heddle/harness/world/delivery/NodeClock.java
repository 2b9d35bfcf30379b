package dev.heddle.harness.world.delivery;

/**
 * The wall clock and the monotonic clock of a node, as functions of the true time. As on Linux, a step moves only the
 * wall clock. Drift changes the rate of both clocks, and thereby the length of the node's sleeps and timers.
 *
 * @param sinceNanos the true time at which the clocks had the given offsets
 * @param driftNanos the time that both clocks gain from then on, or lose if it is negative
 */
public record NodeClock(long sinceNanos, long wallOffsetNanos, long monotonicOffsetNanos, long driftNanos) {
    /** The clocks that show the true time. */
    public static final NodeClock EXACT = new NodeClock(0, 0, 0, 0);

    /** A drifting clock gains or loses one part in this many, which is the rate at which chrony slews a clock. */
    private static final int DRIFT_DIVISOR = 12;

    public long wallNanos(long trueNanos) {
        return trueNanos + wallOffsetNanos + gainedAt(trueNanos);
    }

    public long monotonicNanos(long trueNanos) {
        return trueNanos + monotonicOffsetNanos + gainedAt(trueNanos);
    }

    /** Returns the true time at which the monotonic clock reaches a reading. */
    public long trueNanos(long monotonicNanos) {
        long withoutDrift = monotonicNanos - monotonicOffsetNanos;
        return withoutDrift - gained(withoutDrift - sinceNanos, DRIFT_DIVISOR + Long.signum(driftNanos));
    }

    /** Returns the offset of the wall clock once it has stopped drifting. */
    public long finalOffsetNanos() {
        return wallOffsetNanos + driftNanos;
    }

    /** Returns the clocks after the wall clock has been set to an offset from the true time. This ends any drift. */
    public NodeClock steppedTo(long offsetNanos, long nowNanos) {
        return new NodeClock(nowNanos, offsetNanos, monotonicNanos(nowNanos) - nowNanos, 0);
    }

    /** Returns clocks that run fast or slow until the wall clock has an offset from the true time. */
    public NodeClock driftingTo(long offsetNanos, long nowNanos) {
        long current = wallNanos(nowNanos) - nowNanos;
        return new NodeClock(nowNanos, current, monotonicNanos(nowNanos) - nowNanos, offsetNanos - current);
    }

    private long gainedAt(long trueNanos) {
        return gained(trueNanos - sinceNanos, DRIFT_DIVISOR);
    }

    private long gained(long elapsedNanos, int divisor) {
        if (driftNanos == 0 || elapsedNanos <= 0) {
            return 0;
        }
        return Long.signum(driftNanos) * Math.min(Math.abs(driftNanos), elapsedNanos / divisor);
    }
}
