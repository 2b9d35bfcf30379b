package dev.heddle.system.codec;

import dev.heddle.harness.support.text.Escapes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The syntax tree of a value: {@code word}, {@code "text"}, or {@code Name[parts]} with any kind of brackets.
 *
 * @param column the 1-based position in the text
 * @param key the value before {@code =} or {@code ->}, or null
 * @param word the name, without its quotes; may be empty before brackets
 * @param parts the values in brackets, or null if there are no brackets
 */
record Expression(int column, Expression key, boolean quoted, String word, List<Expression> parts) {
    private static final String OPEN = "[({";
    private static final String CLOSE = "])}";

    static Expression parse(String text) {
        Parser parser = new Parser(text);
        Expression value = parser.value(null);
        if (parser.at < text.length()) {
            throw parser.expected("the end of the command");
        }
        return value;
    }

    /** Returns the end index of the word that begins at {@code start}. */
    static int wordEnd(String text, int start) {
        int end = start;
        while (end < text.length() && text.charAt(end) > ' ' && "[](){},=\"".indexOf(text.charAt(end)) < 0) {
            end++;
        }
        return end;
    }

    static boolean isBracket(char c) {
        return OPEN.indexOf(c) >= 0;
    }

    static String quote(String text) {
        // Inside quotes, leading and trailing spaces need no escaping.
        String escaped = Escapes.escape('"' + text + '"');
        return '"' + escaped.substring(1, escaped.length() - 1).replace("\"", "\\\"") + '"';
    }

    boolean isNull() {
        return !quoted && parts == null && word.equals("null");
    }

    IllegalArgumentException error(String message) {
        return new IllegalArgumentException("column " + column + ": " + message);
    }

    /** Calls the supplier, and adds the column to any {@code IllegalArgumentException}. */
    <T> T locate(Supplier<T> result) {
        try {
            return result.get();
        } catch (IllegalArgumentException e) {
            throw error(e.getMessage());
        }
    }

    private static final class Parser {
        private final String text;
        private int at;

        Parser(String text) {
            this.text = text;
        }

        /** Reads a value and the spaces around it. */
        Expression value(Expression key) {
            skipSpaces();
            int start = at;
            boolean quoted = skip("\"");
            String word = quoted ? restOfString() : word();
            List<Expression> parts = null;
            if (!quoted && isBracket(peek())) {
                char close = CLOSE.charAt(OPEN.indexOf(peek()));
                at++;
                parts = parts(close);
            } else if (!quoted && word.isEmpty()) {
                throw expected("a value");
            }
            skipSpaces();
            return new Expression(start + 1, key, quoted, word, parts);
        }

        private String word() {
            int start = at;
            at = wordEnd(text, start);
            return text.substring(start, at);
        }

        private List<Expression> parts(char close) {
            List<Expression> parts = new ArrayList<>();
            skipSpaces();
            while (peek() != close) {
                if (!parts.isEmpty()) {
                    skipComma(close);
                }
                Expression first = value(null);
                boolean isKey = skip("=") || skip("->");
                parts.add(isKey ? value(first) : first);
            }
            at++;
            return parts;
        }

        private void skipComma(char close) {
            if (!skip(",")) {
                throw expected("',' or '" + close + "'");
            }
        }

        /** Reads a string whose opening quote has been skipped. */
        private String restOfString() {
            Expression string = new Expression(at, null, true, "", null);
            StringBuilder escaped = new StringBuilder();
            while (!skip("\"")) {
                if (at == text.length()) {
                    throw string.error("unterminated string");
                }
                if (skip("\\\"")) {
                    escaped.append('"');
                } else {
                    // An escaped backslash is taken as a whole, so that it cannot escape a quote after it.
                    int length = text.startsWith("\\\\", at) ? 2 : 1;
                    escaped.append(text, at, at + length);
                    at += length;
                }
            }
            return string.locate(() -> Escapes.unescape(escaped.toString()));
        }

        private void skipSpaces() {
            while (peek() == ' ') {
                at++;
            }
        }

        private boolean skip(String token) {
            boolean found = text.startsWith(token, at);
            if (found) {
                at += token.length();
            }
            return found;
        }

        private char peek() {
            return at < text.length() ? text.charAt(at) : '\0';
        }

        private IllegalArgumentException expected(String what) {
            String found = at == text.length() ? "" : ", but found '" + text.substring(at) + "'";
            return new IllegalArgumentException("column " + (at + 1) + ": expected " + what + found);
        }
    }
}
