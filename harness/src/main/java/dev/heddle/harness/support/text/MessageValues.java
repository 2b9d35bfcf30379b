package dev.heddle.harness.support.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The values in the text of a message, by which a replay recognizes it after its fields were renamed or added. */
public final class MessageValues {
    private static final Pattern WORD = Pattern.compile("(?<word>[\\p{L}\\p{N}_$.-]++)(?<label>=|\":)?");

    /** @param field the last field name before the value, or an empty string */
    private record Value(String field, String word) {}

    private MessageValues() {}

    /** Returns true if two texts begin with the same word, which is usually the name of a class. */
    public static boolean haveSameKind(String one, String other) {
        return kindOf(one).equals(kindOf(other));
    }

    private static String kindOf(String text) {
        Matcher first = WORD.matcher(text);
        return first.find() ? first.group("word") : "";
    }

    /** Returns true if the actual text has all recorded values in their order, and more only in new fields. */
    public static boolean areKept(String recorded, String actual) {
        if (!haveSameKind(recorded, actual)) {
            return false;
        }
        List<Value> wanted = valuesOf(recorded);
        Set<String> recordedFields = fieldsOf(recorded);
        int found = 0;
        for (Value value : valuesOf(actual)) {
            boolean isNewField = !recordedFields.contains(value.field);
            Value next = found < wanted.size() ? wanted.get(found) : new Value("", "");
            if (next.word.equals(value.word) && (isNewField || next.field.equals(value.field))) {
                found++;
            } else if (!isNewField) {
                return false;
            }
        }
        return found == wanted.size();
    }

    private static Set<String> fieldsOf(String text) {
        return WORD.matcher(text).results().filter(word -> word.group("label") != null).map(word -> word.group("word"))
                .collect(Collectors.toSet());
    }

    private static List<Value> valuesOf(String text) {
        List<Value> values = new ArrayList<>();
        String field = "";
        Matcher word = WORD.matcher(text);
        while (word.find()) {
            if (word.group("label") == null) {
                values.add(new Value(field, word.group("word")));
            } else {
                field = word.group("word");
            }
        }
        return values;
    }
}
