package dev.heddle.report.junit;

import dev.heddle.harness.support.text.BidiControls;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Escapes application strings for Markdown, so that they cannot inject markup. */
public final class Markdown {
    /**
     * Matches a character that may begin or end markup within a line, in CommonMark or on GitHub: an escape, a code
     * span, a table cell, emphasis, a link, a formula, an entity, a heading's end, an emoji or a bare address.
     */
    private static final Pattern MARKUP = Pattern.compile(
            "[\\\\`|*_~\\[$]|&(?=#?\\w++;)|(?<=\\s)#|:(?=//|[\\w+-]++:)|(?<=(?i:www))\\.");
    private static final Pattern BACKTICKS = Pattern.compile("`+");

    private Markdown() {}

    /**
     * Returns a code block. It is indented, because the text could close a code fence. A blank line must precede it.
     */
    public static String block(String text) {
        return BidiControls.escape(text).lines().map(line -> "    " + line + "\n").collect(Collectors.joining());
    }

    /** Returns a string on one line, which is shown as it is. */
    public static String inline(String text) {
        return MARKUP.matcher(oneLine(text)).replaceAll("\\\\$0").replace("<", "&lt;");
    }

    /** Returns a code span on one line. */
    public static String code(String text) {
        int longest = BACKTICKS.matcher(text).results().mapToInt(run -> run.group().length()).max().orElse(0);
        String fence = "`".repeat(longest + 1);
        // A space on both sides is not shown, and keeps the text's own backticks apart from the fence.
        String padding = longest == 0 ? "" : " ";
        return fence + padding + oneLine(text) + padding + fence;
    }

    private static String oneLine(String text) {
        return BidiControls.escape(text).replaceAll("\\R", " ");
    }
}
