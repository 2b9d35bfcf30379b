package dev.heddle.harness.support.random;

/**
 * The random source for one incarnation of a node. Each number is a hash of the schedule's seed, the node, its
 * incarnation and a counter.
 *
 * <p>As a result, the numbers do not change if another node's event is removed or a different strategy is used.
 */
public final class NodeRandom {
    private long node;
    private long base;
    private long nanos;
    private long draws;

    /**
     * Returns the schedule's seed for execution {@code index} of a search with {@code seed}, independent of the
     * strategy.
     */
    public static long seedOfExecution(long seed, long index) {
        return Mix64.mix(~seed, index);
    }

    /** Returns the random number with this counter value. */
    public static long draw(long seed, int node, int incarnation, long count) {
        return Mix64.mix(base(seed, node, incarnation) + count * Mix64.GOLDEN_GAMMA);
    }

    private static long base(long seed, int node, int incarnation) {
        return Mix64.mix(Mix64.mix(seed, node), incarnation);
    }

    /** Restarts the sequence for an incarnation. */
    public void reset(long seed, int node, int incarnation) {
        this.node = base(seed, node, 0);
        base = base(seed, node, incarnation);
        nanos = 0;
        draws = 0;
    }

    /**
     * Reseeds the sequence if the time has changed. In simulated time, the numbers depend on the time instead of the
     * incarnation and earlier draws.
     */
    public NodeRandom at(long timeNanos) {
        if (timeNanos != nanos) {
            nanos = timeNanos;
            base = Mix64.mix(node, timeNanos);
            draws = 0;
        }
        return this;
    }

    /** Returns 64 uniformly random bits. */
    public long nextLong() {
        return Mix64.mix(base + ++draws * Mix64.GOLDEN_GAMMA);
    }
}
