package dev.heddle.harness.support.text;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A converter from the application's objects to maps, lists and plain values, so that their fields can be compared. */
public final class ObjectDocument {
    private static final int MAX_DEPTH = 8;
    private static final int MAX_OBJECTS = 5_000;

    /** The text for an object that is no data, such as an actor's address, or that lies beyond the limits. */
    private static final String OPAQUE = "…";

    /** Matches the text of a number, unless it is NaN, infinite, or of a class with its own notation. */
    private static final Pattern NUMERAL = Pattern.compile("-?\\d+(\\.\\d+)?([eE][+-]?\\d+)?");

    private int objects;

    private ObjectDocument() {}

    public static @Nullable Object of(Object object) {
        return new ObjectDocument().convert(object, 0);
    }

    /** Returns the fields of an actor, which extends a library's class and so is no data itself. */
    public static Map<String, Object> ofFields(Object object) {
        return new ObjectDocument().fields(object, 0);
    }

    private @Nullable Object convert(@Nullable Object given, int depth) {
        objects++;
        if (depth > MAX_DEPTH || objects > MAX_OBJECTS) {
            return OPAQUE;
        }
        Object value = ScalaParts.toJava(given);
        if (value == null || value instanceof Boolean || value instanceof String) {
            return value;
        }
        if (value instanceof Number number) {
            String text = number.toString();
            return NUMERAL.matcher(text).matches() ? Numerals.parse(text) : text;
        }
        if (value instanceof Optional<?> optional) {
            return convert(optional.orElse(null), depth);
        }
        if (value instanceof Map<?, ?> map) {
            Map<String, Object> members = new TreeMap<>();
            map.forEach((key, member) -> members.put(StableText.of(key), convert(member, depth + 1)));
            return members;
        }
        if (value instanceof Collection<?> elements) {
            return elements.stream().map(element -> convert(element, depth + 1)).toList();
        }
        return convertSingle(value, depth);
    }

    private Object convertSingle(Object value, int depth) {
        Class<?> type = value.getClass();
        if (value instanceof Enum<?> || type.isArray() || ScalaParts.isProduct(type)) {
            return StableText.of(value);
        }
        if (!ObjectType.isLibrary(type)) {
            return fields(value, depth);
        }
        return type.getName().startsWith("java.") && ObjectType.of(value).isData() ? StableText.of(value) : OPAQUE;
    }

    private Map<String, Object> fields(Object object, int depth) {
        Map<String, Object> members = new TreeMap<>();
        ObjectText.fields(object, false, (name, member) -> members.put(name, convert(member, depth + 1)));
        return members;
    }
}
