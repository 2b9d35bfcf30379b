package dev.heddle.harness.support.random;

import java.util.ArrayList;
import java.util.List;

/**
 * The random number generator of a strategy: SplitMix64, which produces the same numbers on every JDK and operating
 * system.
 *
 * <p>Not thread-safe. Each execution has its own generator.
 */
public final class Rng {
    private long state;

    public Rng(long seed) {
        state = seed;
    }

    /** Returns the generator for execution {@code index} of a search with {@code seed}. */
    public static Rng ofExecution(long seed, long index) {
        return new Rng(Mix64.mix(seed, index));
    }

    /** Returns a new generator, so that the draws of one component do not affect those of another. */
    public Rng fork() {
        return new Rng(nextLong());
    }

    /** Returns 64 uniformly random bits. */
    public long nextLong() {
        state += Mix64.GOLDEN_GAMMA;
        return Mix64.mix(state);
    }

    /**
     * Returns a uniformly distributed number in {@code [0, bound)}, by multiplication (Lemire 2019). The bias is below
     * bound / 2^32, which is negligible here.
     */
    public int nextInt(int bound) {
        if (bound <= 0) {
            throw new IllegalArgumentException("bound must be positive, was " + bound);
        }
        return nextBetween(0, bound - 1);
    }

    /** Returns a uniformly distributed number in {@code [low, high]}. The range must not be empty. */
    public int nextBetween(int low, int high) {
        return low + (int) (((nextLong() >>> 32) * (1L + high - low)) >>> 32);
    }

    /** Returns a uniformly distributed number in {@code [0, 1)} with 53 random bits. */
    public double nextDouble() {
        return (nextLong() >>> 11) * 0x1.0p-53;
    }

    /** Returns a random element of a non-empty list. */
    public <T> T pick(List<T> choices) {
        return choices.get(nextInt(choices.size()));
    }

    /** Returns a random subset whose size is uniform, and at least 1 unless the list is empty. */
    public <T> List<T> subset(List<T> choices) {
        List<T> subset = new ArrayList<>(choices);
        for (int absent = subset.isEmpty() ? 0 : nextInt(subset.size()); absent > 0; absent--) {
            subset.remove(nextInt(subset.size()));
        }
        return subset;
    }

    /** Returns true with the given probability. */
    public boolean chance(double probability) {
        return nextDouble() < probability;
    }

    /** Returns a number in {@code [low, high]} whose logarithm is uniform. Both bounds must be positive. */
    public double nextLogUniform(double low, double high) {
        return new LogUniform(low, high).next(this);
    }
}
