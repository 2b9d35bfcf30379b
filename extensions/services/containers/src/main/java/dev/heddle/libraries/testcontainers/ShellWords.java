package dev.heddle.libraries.testcontainers;

import java.util.ArrayList;
import java.util.List;

/** A splitter for command lines. It follows a shell's rules for quotes and backslashes, but expands nothing. */
public final class ShellWords {
    private static final char UNQUOTED = 0;
    private static final String ESCAPABLE_IN_DOUBLE_QUOTES = "\"\\$`";

    private ShellWords() {}

    /**
     * Returns the nonempty words of a line.
     *
     * @throws IllegalArgumentException if a quote is not closed
     */
    public static List<String> split(String line) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        char quote = UNQUOTED;
        for (int i = 0; i < line.length(); i++) {
            char next = line.charAt(i);
            if (next == '\\' && i + 1 < line.length() && isEscapable(line.charAt(i + 1), quote)) {
                i++;
                word.append(line.charAt(i));
            } else if (next == quote) {
                quote = UNQUOTED;
            } else if (quote == UNQUOTED && (next == '"' || next == '\'')) {
                quote = next;
            } else if (quote == UNQUOTED && Character.isWhitespace(next)) {
                words.add(word.toString());
                word.setLength(0);
            } else {
                word.append(next);
            }
        }
        if (quote != UNQUOTED) {
            throw new IllegalArgumentException("unclosed quote in the command: " + line);
        }
        words.add(word.toString());
        words.removeIf(String::isEmpty);
        return words;
    }

    private static boolean isEscapable(char character, char quote) {
        if (quote == '"') {
            return ESCAPABLE_IN_DOUBLE_QUOTES.indexOf(character) >= 0;
        }
        return quote == UNQUOTED;
    }
}
