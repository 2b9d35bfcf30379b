package dev.heddle.report;

import dev.heddle.harness.schedule.Quantity;
import java.util.Collection;

/** Truncates the strings in a diagram, so that a browser can open it. */
final class Clipping {
    private static final int LONGEST = 20_000;
    private static final int SHORTEST = 200;
    private static final long ALL_TOGETHER = 16_000_000;

    private final int longest;

    private Clipping(int longest) {
        this.longest = longest;
    }

    /** Returns a per-string limit that keeps strings of these lengths within the total size budget. */
    static Clipping fitting(Collection<Integer> lengths) {
        long total = lengths.stream().mapToLong(length -> Math.min(length, LONGEST)).sum();
        return new Clipping(
                total <= ALL_TOGETHER ? LONGEST : (int) Math.max(SHORTEST, ALL_TOGETHER / lengths.size()));
    }

    /** Returns the text, or its beginning and the number of characters left out. Returns null if the text is null. */
    String of(String text) {
        if (text == null || text.length() <= longest) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(longest - 1)) ? longest - 1 : longest;
        return text.substring(0, end) + "… (" + Quantity.of(text.length() - end, "more character") + ")";
    }
}
