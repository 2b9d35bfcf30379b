package dev.heddle.harness.support.text;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The values in the text of a message, by which a replay recognizes it after its fields were renamed or added. */
public final class MessageValues {
    private static final Pattern WORD = Pattern.compile("(?<word>[\\p{L}\\p{N}_$.-]++)(?<label>=|\":)?");

    /** @param field the last field name before the value, or an empty string */
    private record Value(String field, String word) {}

    private final List<Value> values = new ArrayList<>();
    private final Set<String> fields = new HashSet<>();

    public MessageValues(String text) {
        String field = "";
        Matcher word = WORD.matcher(text);
        while (word.find()) {
            if (word.group("label") == null) {
                values.add(new Value(field, word.group("word")));
            } else {
                field = word.group("word");
                fields.add(field);
            }
        }
    }

    /** Returns true if two texts begin with the same word, which is usually the name of a class. */
    public boolean hasKindOf(MessageValues other) {
        return kind().equals(other.kind());
    }

    private String kind() {
        return values.isEmpty() ? "" : values.getFirst().word;
    }

    /** Returns true if an actual text has all of these values in their order, and more only in new fields. */
    public boolean areKeptIn(MessageValues actual) {
        if (!hasKindOf(actual)) {
            return false;
        }
        int found = 0;
        for (Value value : actual.values) {
            boolean isNewField = !fields.contains(value.field);
            Value next = found < values.size() ? values.get(found) : new Value("", "");
            if (next.word.equals(value.word) && (isNewField || next.field.equals(value.field))) {
                found++;
            } else if (!isNewField) {
                return false;
            }
        }
        return found == values.size();
    }
}
