package dev.heddle.requests.convert;

import dev.heddle.requests.draft.Placeholders;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes a body as JSON for people to edit. A value stays on one line if it is short. */
final class BodyText {
    private static final int LINE_LENGTH = 100;
    /** Matches a control character, a line break, or a control of bidirectional text. */
    private static final Pattern INVISIBLE =
            Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]");

    /** Text that stands for itself, such as a variable in place of a number. */
    record Unquoted(String text) {
        @Override
        public String toString() {
            return text;
        }
    }

    /** A string from a document, in which nothing may be read as a variable. */
    record DocumentText(String text) {
        /** Returns the text for a place that has no escapes, such as a header. */
        @Override
        public String toString() {
            return Placeholders.withoutAny(text);
        }
    }

    private BodyText() {}

    static String of(Object value) {
        if (value instanceof Unquoted unquoted) {
            return unquoted.text;
        }
        if (value instanceof DocumentText data) {
            return quoted(data.text).replaceAll("(?<=\\{)\\{", "\\\\u007b");
        }
        if (value instanceof Map<?, ?> members) {
            return enclosed("{", members.entrySet().stream()
                    .map(member -> of(new DocumentText(member.getKey().toString())) + ": " + of(member.getValue()))
                    .toList(), "}");
        }
        if (value instanceof List<?> items) {
            return enclosed("[", items.stream().map(BodyText::of).toList(), "]");
        }
        return value instanceof String text ? quoted(text) : value.toString();
    }

    static boolean hasVariable(Object value) {
        return switch (value) {
            case Map<?, ?> members -> members.values().stream().anyMatch(BodyText::hasVariable);
            case List<?> items -> items.stream().anyMatch(BodyText::hasVariable);
            default -> value.toString().contains("{{");
        };
    }

    private static String quoted(String text) {
        String escaped = text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
        return '"'
                + INVISIBLE.matcher(escaped).replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)))
                + '"';
    }

    private static String enclosed(String open, List<String> parts, String close) {
        // The spaces keep the braces of an object apart from those of a variable.
        String line = parts.stream().collect(Collectors.joining(", ", open + " ", " " + close));
        if (parts.isEmpty()) {
            return open + close;
        }
        return line.length() <= LINE_LENGTH ? line : open + "\n" + String.join(",\n", parts).indent(2) + close;
    }
}
