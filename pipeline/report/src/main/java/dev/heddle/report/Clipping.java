package dev.heddle.report;

import dev.heddle.harness.support.text.Quantity;

/** Truncates very long strings in exports and on pages. */
public final class Clipping {
    private static final int LONGEST = 20_000;

    private Clipping() {}

    /** Returns the text, or its beginning and the number of characters left out. Returns null if the text is null. */
    public static String clip(String text) {
        if (text == null || text.length() <= LONGEST) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(LONGEST - 1)) ? LONGEST - 1 : LONGEST;
        return text.substring(0, end) + "… (" + Quantity.of(text.length() - end, "more character") + ")";
    }
}
