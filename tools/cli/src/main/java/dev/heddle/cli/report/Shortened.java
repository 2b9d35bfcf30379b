package dev.heddle.cli.report;

import dev.heddle.harness.support.text.Quantity;

/** Shortens long strings. */
public final class Shortened {
    private static final int MAX = 200;
    private static final int KEPT = 160;

    private Shortened() {}

    /** Returns the line, or its beginning and the number of omitted characters. */
    public static String line(String text) {
        return text.length() <= MAX
                ? text
                : text.substring(0, KEPT) + "\u2026 (" + Quantity.of(text.length() - KEPT, "more character") + ")";
    }
}
