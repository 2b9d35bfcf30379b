package dev.heddle.api;

import dev.heddle.harness.random.Rng;

/** The source of random values for a client's command. The seed determines all values. */
public final class Draws {
    private final Rng rng;
    private final int count;

    /**
     * @param rng the generator to draw from
     * @param count the number of commands already sent in this execution
     */
    public Draws(Rng rng, int count) {
        this.rng = rng;
        this.count = count;
    }

    /** Returns a uniform number from {@code low} to {@code high}, both included. */
    public int between(int low, int high) {
        if (high < low) {
            throw new IllegalArgumentException(
                    "between(" + low + ", " + high + "): the lower bound exceeds the upper bound");
        }
        return rng.nextBetween(low, high);
    }

    /** Returns one of the values. */
    @SafeVarargs
    public final <T> T oneOf(T... values) {
        return values[rng.nextInt(values.length)];
    }

    /** Returns true with the given probability. */
    public boolean chance(double probability) {
        return rng.chance(probability);
    }

    /** Returns the unique, 1-based number of this command in the execution. */
    public int number() {
        return count + 1;
    }
}
