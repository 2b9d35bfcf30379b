package dev.heddle.system.outcome;

import dev.heddle.api.HttpReply;
import java.net.HttpURLConnection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The reading of text that may be JSON. */
public final class JsonDocuments {
    private JsonDocuments() {}

    /** Returns maps and lists for JSON, also within its strings, and otherwise the text itself. */
    public static Object of(String text) {
        String stripped = text.strip();
        if (!stripped.startsWith("{") && !stripped.startsWith("[")) {
            return text;
        }
        try {
            return withNested(new HttpReply(HttpURLConnection.HTTP_OK, stripped).json());
        } catch (AssertionError notJson) {
            return text;
        }
    }

    private static Object withNested(Object value) {
        if (value instanceof Map<?, ?> members) {
            Map<String, Object> expanded = new LinkedHashMap<>();
            members.forEach((name, member) -> expanded.put((String) name, withNested(member)));
            return expanded;
        }
        if (value instanceof List<?> elements) {
            return elements.stream().map(JsonDocuments::withNested).toList();
        }
        return value instanceof String text ? of(text) : value;
    }
}
