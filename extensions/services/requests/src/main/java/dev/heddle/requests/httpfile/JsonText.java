package dev.heddle.requests.httpfile;

import com.google.gson.JsonPrimitive;
import dev.heddle.requests.document.DataTree;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Conversions between JSON text and maps, lists, strings, numbers and booleans. */
final class JsonText {
    private JsonText() {}

    /** Returns the value of a JSON text, or nothing if the text is not JSON or is {@code null}. */
    static Optional<Object> parse(String text) {
        return DataTree.ofBody(text).content();
    }

    /** Parses the JSON of an editor's settings, which may have comments and trailing commas. */
    static Optional<Object> parseSettings(String text) {
        try {
            return DataTree.ofJsonFile(text).content();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** Returns the text that a value has in a request: a string without quotes, and anything else as JSON. */
    static String plain(Object value) {
        return value instanceof String text ? text : write(value);
    }

    private static String write(Object value) {
        if (value instanceof String text) {
            return new JsonPrimitive(text).toString();
        }
        if (value instanceof List<?> items) {
            return items.stream().map(JsonText::write).collect(Collectors.joining(",", "[", "]"));
        }
        if (value instanceof Map<?, ?> members) {
            return members.entrySet().stream().map(member -> write(member.getKey()) + ":" + write(member.getValue()))
                    .collect(Collectors.joining(",", "{", "}"));
        }
        if (value instanceof Double number && Double.isFinite(number)) {
            return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
        }
        return String.valueOf(value);
    }
}
