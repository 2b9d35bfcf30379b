package dev.heddle.examples.mutants;

import static java.util.stream.Collectors.joining;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The response to an HTTP request. */
record WebReply(int status, String contentType, String body) {
    static WebReply text(int status, String text) {
        return new WebReply(status, "text/plain", text);
    }

    static WebReply form(int status, Map<String, ?> fields) {
        String body = new TreeMap<>(fields).entrySet().stream()
                .map(field -> field.getKey() + "=" + encode(field.getValue()))
                .collect(joining("&"));
        return new WebReply(status, "application/x-www-form-urlencoded", body);
    }

    /** Renders rows, maps, lists and numbers as such, and any other value as a string. */
    static WebReply json(int status, Object value) {
        return new WebReply(status, "application/json", toJson(value));
    }

    private static String encode(Object value) {
        return URLEncoder.encode(String.valueOf(value), StandardCharsets.UTF_8);
    }

    private static String toJson(Object value) {
        if (value instanceof SqlSession.Columns row) {
            return toJson(row.values());
        }
        if (value instanceof Map<?, ?> map) {
            return new TreeMap<Object, Object>(map).entrySet().stream()
                    .map(field -> toJson(field.getKey()) + ":" + toJson(field.getValue()))
                    .collect(joining(",", "{", "}"));
        }
        if (value instanceof List<?> list) {
            return list.stream().map(WebReply::toJson).collect(joining(",", "[", "]"));
        }
        if (value == null || value instanceof Number || value instanceof Boolean) {
            return String.valueOf(value);
        }
        return '"' + value.toString().replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }
}
