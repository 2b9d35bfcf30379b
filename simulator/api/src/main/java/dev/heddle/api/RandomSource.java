package dev.heddle.api;

/** The source of random values for a client's command. The seed determines all values. */
public interface RandomSource {

    /**
     * Returns a uniformly distributed number from {@code low} to {@code high}, inclusive.
     *
     * @throws IllegalArgumentException if {@code low} exceeds {@code high}
     */
    int between(int low, int high);

    /** Returns one of the given values. At least one is required. */
    @SuppressWarnings("unchecked")
    default <T> T oneOf(T... values) {
        return values[between(0, values.length - 1)];
    }

    /** Returns true with the given probability, from 0 to 1. */
    boolean chance(double probability);

    /** Returns the unique, 1-based number of this command in the execution. */
    int number();
}
