package dev.heddle.requests.convert;

/** A limit on the values that one document's references produce. A few lines can otherwise produce billions. */
final class ExpansionBudget {
    private static final long INITIAL_VALUES = 500_000;
    private static final int CHARACTERS_PER_VALUE = 32;

    private long remaining = INITIAL_VALUES;

    /** Raises the limit by one value for each character of an input. */
    void allowFor(String input) {
        remaining += input.length();
    }

    /**
     * Counts one value, or several if it has a long text.
     *
     * @throws IllegalArgumentException if the limit is reached
     */
    void spend(String text) {
        remaining -= 1 + text.length() / CHARACTERS_PER_VALUE;
        if (remaining < 0) {
            throw new IllegalArgumentException(
                    "its references and sizes expand to too much data; simplify its schemas");
        }
    }
}
