package dev.heddle.requests.convert;

import dev.heddle.requests.document.DataTree;
import dev.heddle.requests.draft.Placeholders;
import dev.heddle.requests.draft.SampleValues;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;

/** Postman's variables, in the syntax of a request file. */
final class PostmanVariables {
    private static final Map<String, String> DYNAMIC = Map.of("$guid", "{{$uuid}}", "$randomUUID", "{{$uuid}}",
            "$timestamp", "{{$timestamp}}", "$isoTimestamp", "{{$isoTimestamp}}", "$randomInt", "{{$randomInt}}",
            "$randomBoolean", "true");

    private PostmanVariables() {}

    /** Returns the values in a list of variables, except those that are empty, disabled or marked as secret. */
    static Map<String, String> of(DataTree list) {
        Map<String, String> values = new LinkedHashMap<>();
        for (DataTree variable : list.items()) {
            String value = variable.get("value").text().replaceAll("\\s*\\R\\s*", " ").strip();
            if (isEnabled(variable) && !value.isEmpty() && !variable.get("type").text().equals("secret")) {
                values.put(ScriptCaptures.variableName(variable.get("key").or(variable.get("id")).text()),
                        translate(value));
            }
        }
        return values;
    }

    static boolean isEnabled(DataTree entry) {
        return !entry.get("disabled").isTrue() && !entry.get("enabled").text().equals("false");
    }

    static String translate(String text) {
        return Placeholders.ANY.matcher(text).replaceAll(found -> Matcher.quoteReplacement(variable(found.group(1))));
    }

    private static String variable(String name) {
        if (!name.startsWith("$")) {
            return Placeholders.of(ScriptCaptures.variableName(name));
        }
        if (DYNAMIC.containsKey(name)) {
            return DYNAMIC.get(name);
        }
        String subject = name.replaceFirst("^\\$(random)?", "");
        if (subject.startsWith("Date")) {
            return (subject.endsWith("Past") ? SampleValues.PAST_DAY : SampleValues.FUTURE_DAY) + "T10:00:00Z";
        }
        return SampleValues.string(subject).or(() -> SampleValues.number(subject))
                .orElse(subject + SampleValues.UNIQUE);
    }
}
