package dev.heddle.harness.world.delivery;

/** A simulated period in which a fault pauses a node, holds up its sync, or delays a message to or from it. */
public record Stall(long fromNanos, long untilNanos) {
    /** Returns the nanoseconds of this stall that lie within another period. */
    public long nanosBetween(long startNanos, long endNanos) {
        return Math.max(0, Math.min(untilNanos, endNanos) - Math.max(fromNanos, startNanos));
    }
}
