package dev.heddle.api;

/** The source of random values for a client's command. The seed determines all values. */
public interface RandomSource {

    /**
     * Returns a uniform number from {@code low} to {@code high}, both included.
     *
     * @throws IllegalArgumentException if {@code low} exceeds {@code high}
     */
    int between(int low, int high);

    /** Returns one of the values, of which there must be at least one. */
    @SuppressWarnings("unchecked")
    default <T> T oneOf(T... values) {
        return values[between(0, values.length - 1)];
    }

    /** Returns true with the given probability, from 0 to 1. */
    boolean chance(double probability);

    /** Returns the unique, 1-based number of this command in the execution. */
    int number();
}
