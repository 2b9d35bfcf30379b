package dev.heddle.requests.document;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A value in a JSON or YAML document, which may be missing. No accessor fails for a value of another type, as other
 * people's documents often depart from their schemas.
 *
 * @param content a map, a list, a string, a number or a boolean
 */
public record DataTree(Optional<Object> content) {
    public static final DataTree MISSING = new DataTree(Optional.empty());

    public static DataTree of(Object value) {
        return new DataTree(Optional.ofNullable(value));
    }

    /** @throws IllegalArgumentException if the text is malformed */
    static DataTree ofJson(String text) {
        return of(JsonSyntax.parse(text));
    }

    /**
     * Parses a file that people edit, which may have comments and trailing commas.
     *
     * @throws IllegalArgumentException if the text is malformed or nested too deeply
     */
    public static DataTree ofJsonFile(String text) {
        return ofJson(EditedJson.toStrict(text));
    }

    /** Parses any JSON value, such as the body of a reply. Returns a missing value if the text is not JSON. */
    public static DataTree ofBody(String text) {
        try {
            return ofJson(text);
        } catch (IllegalArgumentException notJson) {
            return MISSING;
        }
    }

    public String toJson() {
        return JsonSyntax.write(content.orElse(null));
    }

    public boolean exists() {
        return content.isPresent();
    }

    public boolean isObject() {
        return content.filter(Map.class::isInstance).isPresent();
    }

    public boolean isList() {
        return content.filter(List.class::isInstance).isPresent();
    }

    public boolean isScalar() {
        return exists() && !isObject() && !isList();
    }

    public boolean isTrue() {
        return text().equals("true");
    }

    public boolean has(String key) {
        return get(key).exists();
    }

    public DataTree get(String key) {
        return content.orElse(Map.of()) instanceof Map<?, ?> members ? of(members.get(key)) : MISSING;
    }

    /** Returns this value, or another one if this one is missing. */
    public DataTree or(DataTree other) {
        return exists() ? this : other;
    }

    /** Returns a scalar as a string, and an empty string for any other value. */
    public String text() {
        return isScalar() ? content.get().toString() : "";
    }

    public List<DataTree> items() {
        return content.orElse(List.of()) instanceof List<?> items ? items.stream().map(DataTree::of).toList()
                : List.of();
    }

    public DataTree firstItem() {
        return item(0);
    }

    public DataTree item(int index) {
        return content.orElse(List.of()) instanceof List<?> items && index < items.size() ? of(items.get(index))
                : MISSING;
    }

    /** Returns the number of an object's members. */
    public int size() {
        return content.orElse(Map.of()) instanceof Map<?, ?> members ? members.size() : 0;
    }

    /** Returns an object's members, in the document's order. */
    public Map<String, DataTree> members() {
        Map<String, DataTree> members = new LinkedHashMap<>();
        if (content.orElse(Map.of()) instanceof Map<?, ?> map) {
            map.forEach((key, value) -> members.put(key.toString(), of(value)));
        }
        return members;
    }
}
