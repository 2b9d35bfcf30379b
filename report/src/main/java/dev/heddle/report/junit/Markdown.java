package dev.heddle.report.junit;

import java.util.stream.Collectors;

/** Quotes the texts of an application for Markdown, so that they cannot add markup of their own. */
public final class Markdown {
    private Markdown() {}

    /** Returns a code block. It is indented, because a string could close a fence. A blank line must precede it. */
    public static String block(String text) {
        return text.lines().map(line -> "    " + line + "\n").collect(Collectors.joining());
    }

    /** Returns a string on one line, without code spans, HTML, links, images or the borders of a table. */
    public static String inline(String text) {
        return text.replaceAll("\\R", " ").replaceAll("[\\\\`|]|(?<=])\\(", "\\\\$0").replace("<", "&lt;");
    }

    /** Returns a code span on one line. */
    public static String code(String text) {
        return "`" + text.replaceAll("\\R", " ").replace('`', '\'') + "`";
    }
}
