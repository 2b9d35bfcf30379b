package dev.heddle.report.junit;

import java.util.stream.Collectors;

/** Escapes application strings for Markdown, so that they cannot inject markup. */
public final class Markdown {
    private Markdown() {}

    /**
     * Returns a code block. It is indented, because the text could close a code fence. A blank line must precede it.
     */
    public static String block(String text) {
        return text.lines().map(line -> "    " + line + "\n").collect(Collectors.joining());
    }

    /** Returns a string on one line, without code spans, HTML, links, images or table delimiters. */
    public static String inline(String text) {
        return text.replaceAll("\\R", " ").replaceAll("[\\\\`|]|(?<=])\\(", "\\\\$0").replace("<", "&lt;");
    }

    /** Returns a code span on one line. */
    public static String code(String text) {
        return "`" + text.replaceAll("\\R", " ").replace('`', '\'') + "`";
    }
}
