package dev.heddle.harness.support.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A text that is divided at the commas within its first pair of brackets: a record, a case class, a list or a JSON
 * object. No character is lost, so {@link #text} returns the original.
 *
 * @param head the text up to and including the opening bracket
 * @param tail the text from the closing bracket on
 */
public record FieldGroup(String head, List<Field> fields, String tail) {
    private static final String OPENING = "[({";
    private static final String CLOSING = "])}";
    private static final Pattern LABEL =
            Pattern.compile("\\s*+(?:(?<plain>[\\p{L}_$][\\w$]*+)=|\"(?<quoted>[^\"]*+)\"\\s*+:\\s*+)?");

    /**
     * A part between two commas.
     *
     * @param prefix the text before the value
     * @param name the name in that text, or an empty string
     */
    public record Field(String prefix, String name, String value) {
        private static Field parse(String text) {
            Matcher label = LABEL.matcher(text);
            String prefix = label.lookingAt() ? label.group() : "";
            String name = label.group("plain") != null ? label.group("plain") : label.group("quoted");
            return new Field(prefix, name == null ? "" : name, text.substring(prefix.length()));
        }

        public Field with(String otherValue) {
            return new Field(prefix, name, otherValue);
        }
    }

    /** Returns empty if the text has no pair of brackets outside of quotes. */
    public static Optional<FieldGroup> parse(String text) {
        List<Field> fields = new ArrayList<>();
        int headEnd = 0;
        int start = 0;
        int depth = 0;
        for (int i = 0; i < text.length(); i = endOfToken(text, i)) {
            char next = text.charAt(i);
            depth += OPENING.indexOf(next) >= 0 ? 1 : 0;
            if (depth == 1 && headEnd == 0) {
                headEnd = i + 1;
                start = headEnd;
            }
            boolean closes = CLOSING.indexOf(next) >= 0 && depth > 0;
            if (depth == 1 && (next == ',' || (closes && i > headEnd))) {
                fields.add(Field.parse(text.substring(start, i)));
                start = i + 1;
            }
            if (depth == 1 && closes) {
                return Optional.of(new FieldGroup(text.substring(0, headEnd), fields, text.substring(i)));
            }
            depth -= closes ? 1 : 0;
        }
        return Optional.empty();
    }

    /** Returns the index after a character, or after the string that it begins. */
    private static int endOfToken(String text, int start) {
        if (text.charAt(start) != '"') {
            return start + 1;
        }
        int end = start + 1;
        while (end < text.length() && text.charAt(end) != '"') {
            end += text.charAt(end) == '\\' ? 2 : 1;
        }
        return end + 1;
    }

    /** Returns the name directly before the opening bracket, or an empty string. */
    public String className() {
        int end = head.length() - 1;
        int start = end;
        while (start > 0 && Character.isJavaIdentifierPart(head.charAt(start - 1))) {
            start--;
        }
        return head.substring(start, end);
    }

    public List<String> names() {
        return fields.stream().map(Field::name).toList();
    }

    public FieldGroup with(List<Field> otherFields) {
        return new FieldGroup(head, otherFields, tail);
    }

    public String text() {
        return fields.stream().map(field -> field.prefix + field.value).collect(Collectors.joining(",", head, tail));
    }
}
