package dev.heddle.report.json;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A JSON object that preserves member order. {@link JsonMapper} writes it. */
public final class Json {
    private final Map<String, Object> members = new LinkedHashMap<>();

    /** Sets a member to a value that {@link JsonMapper} can write. */
    public Json put(String key, Object value) {
        members.put(key, value);
        return this;
    }

    /** Sets a member unless it is null or an empty list. */
    public Json putIfPresent(String key, Object value) {
        return value == null || (value instanceof List<?> list && list.isEmpty()) ? this : put(key, value);
    }

    /** Rounds a number to six decimal places. */
    public static double rounded(double value) {
        return Math.round(value * 1e6) / 1e6;
    }

    Map<String, Object> members() {
        return members;
    }

    @Override
    public String toString() {
        return JsonMapper.DEFAULT.write(this);
    }
}
