package dev.heddle.invariants;

import dev.heddle.harness.schedule.Escapes;
import dev.heddle.harness.schedule.StableText;
import java.util.Arrays;
import java.util.regex.Pattern;

/** Formats the application's text for reports: one line of bounded length that is the same in every run. */
final class Text {
    private static final int MAX_LENGTH = 200;

    /** The number of characters that are kept on each side of a difference, and at the beginning of a text. */
    private static final int CONTEXT = 30;

    private static final Pattern BREAKS = Pattern.compile("\\s*\\R\\s*");

    private Text() {}

    /** Returns the text in one line, without identity hashes and lambda numbers, cut after 200 characters. */
    static String line(String text) {
        String line = BREAKS.matcher(text.strip()).replaceAll(" ");
        line = StableText.of(line);
        return line.length() <= MAX_LENGTH ? line : line.substring(0, MAX_LENGTH - 1) + "…";
    }

    /**
     * Returns a text in one line that shows where it first differs from another text. Leaves out the equal parts of a
     * long text, and escapes line breaks, because they may be the difference.
     */
    static String contrasted(String text, String other) {
        String line = Escapes.escape(text);
        int differs = Arrays.mismatch(line.toCharArray(), Escapes.escape(other).toCharArray());
        int from = differs - CONTEXT;
        int to = differs + CONTEXT;
        return (from <= 2 * CONTEXT ? "" : line.substring(0, CONTEXT) + "…")
                + line.substring(from <= 2 * CONTEXT ? 0 : from, Math.min(to, line.length()))
                + (to < line.length() ? "…" : "");
    }
}
