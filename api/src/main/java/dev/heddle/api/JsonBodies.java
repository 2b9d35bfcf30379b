package dev.heddle.api;

import com.grack.nanojson.JsonParser;
import com.grack.nanojson.JsonParserException;
import com.grack.nanojson.JsonWriter;
import dev.heddle.harness.support.text.ScalaParts;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** JSON conversion for HTTP message bodies. */
final class JsonBodies {
    private JsonBodies() {}

    /** Implements {@code HttpReply.json}. */
    static Object read(String body, Object[] path) {
        Object value;
        try {
            value = JsonParser.any().from(body);
        } catch (JsonParserException e) {
            throw new AssertionError("the body is not JSON: " + body);
        }
        for (Object step : path) {
            if (value instanceof Map<?, ?> members && members.containsKey(step)) {
                value = members.get(step);
            } else if (value instanceof List<?> items && step instanceof Integer i && i >= 0 && i < items.size()) {
                value = items.get(i);
            } else {
                throw new AssertionError("the body has no value at " + Arrays.toString(path) + ": " + body);
            }
        }
        return value;
    }

    /** Returns the JSON for a map, a collection, a record or a case class. Other objects become strings. */
    static String write(Object body) {
        return JsonWriter.string(plain(body));
    }

    private static Object plain(Object given) {
        Object value = ScalaParts.toJava(given);
        if (value instanceof Map<?, ?> map) {
            Map<String, Object> members = new TreeMap<>();
            map.forEach((name, member) -> members.put(String.valueOf(name), plain(member)));
            return members;
        } else if (value instanceof Collection<?> items) {
            return items.stream().map(JsonBodies::plain).toList();
        } else if (value instanceof Record) {
            Map<String, Object> members = new LinkedHashMap<>();
            for (RecordComponent component : value.getClass().getRecordComponents()) {
                members.put(component.getName(), plain(Corruptions.value(component, value)));
            }
            return members;
        }
        return value == null || value instanceof Number || value instanceof Boolean ? value : value.toString();
    }
}
