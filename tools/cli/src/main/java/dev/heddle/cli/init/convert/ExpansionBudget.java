package dev.heddle.cli.init.convert;

import dev.heddle.cli.init.document.OversizedDocumentException;

/** A limit on the values that one document's references produce. A few lines can otherwise produce billions. */
final class ExpansionBudget {
    private static final long MAX_VALUES = 2_000_000;
    private static final int CHARACTERS_PER_VALUE = 32;

    private long spent;

    /**
     * Counts one value, or several if it has a long text.
     *
     * @throws OversizedDocumentException if the limit is reached
     */
    void spend(String text) {
        spent += 1 + text.length() / CHARACTERS_PER_VALUE;
        if (spent > MAX_VALUES) {
            throw new OversizedDocumentException();
        }
    }
}
