package dev.heddle.report.json;

import java.io.File;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A JSON object that keeps the order of its members. It is written in ASCII and without {@code <}, so that it can be
 * embedded in an HTML page.
 */
public final class Json {
    private final Map<String, Object> members = new LinkedHashMap<>();

    /**
     * Sets a member: null, a string, a number, a boolean, another object, a map, a record, or a list of these. Infinite
     * numbers and NaN become null. A path becomes a string with forward slashes.
     */
    public Json put(String key, Object value) {
        members.put(key, value);
        return this;
    }

    /** Sets a member unless it is null or an empty list. */
    public Json putIfPresent(String key, Object value) {
        return value == null || value instanceof List<?> list && list.isEmpty() ? this : put(key, value);
    }

    /** Rounds a number to six decimal places. */
    public static double rounded(double value) {
        return Math.round(value * 1e6) / 1e6;
    }

    @Override
    public String toString() {
        StringBuilder out = new StringBuilder();
        write(this, out);
        return out.toString();
    }

    private static void write(Object value, StringBuilder out) {
        if (value instanceof Json object) {
            write(object.members, out);
        } else if (value instanceof Record record) {
            write(members(record), out);
        } else if (value instanceof Map<?, ?> members) {
            String separator = "{";
            for (Map.Entry<?, ?> member : members.entrySet()) {
                out.append(separator);
                text(member.getKey().toString(), out);
                out.append(':');
                write(member.getValue(), out);
                separator = ",";
            }
            out.append(members.isEmpty() ? "{}" : "}");
        } else if (value instanceof List<?> list) {
            String separator = "[";
            for (Object element : list) {
                out.append(separator);
                write(element, out);
                separator = ",";
            }
            out.append(list.isEmpty() ? "[]" : "]");
        } else if (value instanceof Double number && !Double.isFinite(number)) {
            out.append("null");
        } else if (value == null || value instanceof Number || value instanceof Boolean) {
            out.append(value);
        } else if (value instanceof Path path) {
            text(path.toString().replace(File.separatorChar, '/'), out);
        } else {
            text(value.toString(), out);
        }
    }

    private static Map<String, Object> members(Record record) {
        Map<String, Object> members = new LinkedHashMap<>();
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            try {
                component.getAccessor().setAccessible(true);
                members.put(component.getName(), component.getAccessor().invoke(record));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
        return members;
    }

    private static void text(String text, StringBuilder out) {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                out.append('\\').append(c);
            } else if (c == '\n') {
                out.append("\\n");
            } else if (c < ' ' || c > '~' || c == '<') {
                out.append(String.format("\\u%04x", (int) c));
            } else {
                out.append(c);
            }
        }
        out.append('"');
    }
}
