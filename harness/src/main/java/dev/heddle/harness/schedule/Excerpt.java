package dev.heddle.harness.schedule;

import dev.heddle.harness.secret.Secrets;
import java.util.Arrays;

/**
 * Shortened forms of application values, which keep report lines readable. Secrets are masked first,
 * because an excerpt may cut off the keys that identify them.
 */
public final class Excerpt {
    /** The maximum length of a value that is shown in full. */
    private static final int MAX_VALUE = 160;
    /** The number of characters that are kept on each side of a difference, and at the beginning of a string. */
    private static final int CONTEXT = 30;

    private Excerpt() {}

    /** Returns the text or, if it has more than {@code length} characters, its beginning and an ellipsis. */
    public static String of(String whole, int length) {
        String text = Secrets.mask(whole);
        return text.length() <= length
                ? text
                : text.substring(0, Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length) + "…";
    }

    /** Returns the text of a value, or its beginning if it is long. */
    public static String ofValue(String text) {
        return of(text, MAX_VALUE);
    }

    /**
     * Returns a one-line excerpt that shows where a string first differs from another. Omits the common parts of long
     * strings, and escapes line breaks, because they may be the difference.
     */
    public static String contrasted(String text, String other) {
        String line = Escapes.escape(Secrets.mask(text));
        int differs = Arrays.mismatch(line.toCharArray(), Escapes.escape(Secrets.mask(other)).toCharArray());
        int from = differs - CONTEXT;
        int to = differs + CONTEXT;
        return (from <= 2 * CONTEXT ? "" : line.substring(0, CONTEXT) + "…")
                + line.substring(from <= 2 * CONTEXT ? 0 : from, Math.min(to, line.length()))
                + (to < line.length() ? "…" : "");
    }
}
