package dev.heddle.requests.route;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Java, Scala or Kotlin source file.
 *
 * @param code the text, with blanks for its comments and for the contents of its strings. Positions are the same.
 */
record SourceCode(String text, String code) {
    private static final Pattern COMMENT_OR_LITERAL = Pattern.compile(
            "(?s)//[^\n]*|/\\*.*?\\*/|\"\"\".*?\"\"\"|\"(?:[^\"\\\\\n]++|\\\\.)*+\"|'\\\\?.'");
    private static final Pattern STRING = Pattern.compile("\"([^\"\\\\]*)\"");

    /** The positions from {@code start} up to, but without, {@code end}. */
    record Span(int start, int end) {
        boolean contains(int position) {
            return start <= position && position < end;
        }

        boolean contains(Span other) {
            return start <= other.start && other.end <= end;
        }
    }

    static SourceCode of(String text) {
        return new SourceCode(text, COMMENT_OR_LITERAL.matcher(text).replaceAll(found -> blank(found.group())));
    }

    private static String blank(String token) {
        if (token.startsWith("\"")) {
            return '"' + " ".repeat(token.length() - 2) + '"';
        }
        return " ".repeat(token.length());
    }

    Span all() {
        return new Span(0, code.length());
    }

    String code(Span span) {
        return code.substring(span.start, span.end);
    }

    /** Returns a part of the text, with its strings but without the blanks and comments around it. */
    String text(Span span) {
        String part = code(span);
        int start = span.start + part.length() - part.stripLeading().length();
        return text.substring(start, start + part.strip().length());
    }

    /** Returns the value of an expression that is one plain string. */
    static Optional<String> literal(String expression) {
        Matcher string = STRING.matcher(expression);
        return string.matches() ? Optional.of(string.group(1)) : Optional.empty();
    }

    List<MatchResult> find(Pattern pattern, Span span) {
        return pattern.matcher(code).region(span.start, span.end).useTransparentBounds(true).results().toList();
    }

    /** Returns the first position from a given one that is not blank, or the end of the file. */
    int skipBlanks(int position) {
        int next = position;
        while (next < code.length() && Character.isWhitespace(code.charAt(next))) {
            next++;
        }
        return next;
    }

    /** Returns true if the next character from a position that is not blank is among the given ones. */
    boolean isNext(int position, String characters) {
        int next = skipBlanks(position);
        return next < code.length() && characters.indexOf(code.charAt(next)) >= 0;
    }

    /** Returns the contents of the brackets that open next after a position. */
    Span inside(int position) {
        int start = Math.min(skipBlanks(position) + 1, code.length());
        return new Span(start, endOfBlock(start));
    }

    /** Returns the position of the bracket that closes the block around a position, or the end of the file. */
    int endOfBlock(int position) {
        int depth = 0;
        for (int i = position; i < code.length(); i++) {
            depth += depthChange(i);
            if (depth < 0) {
                return i;
            }
        }
        return code.length();
    }

    /** Splits a span at each separator outside of brackets. */
    List<Span> split(Span span, char separator) {
        List<Span> parts = new ArrayList<>();
        int start = span.start;
        int depth = 0;
        for (int i = span.start; i < span.end; i++) {
            depth += depthChange(i);
            if (depth == 0 && code.charAt(i) == separator) {
                parts.add(new Span(start, i));
                start = i + 1;
            }
        }
        parts.add(new Span(start, span.end));
        return parts;
    }

    private int depthChange(int position) {
        return switch (code.charAt(position)) {
            case '(', '{', '[' -> 1;
            case ')', '}', ']' -> -1;
            default -> 0;
        };
    }
}
