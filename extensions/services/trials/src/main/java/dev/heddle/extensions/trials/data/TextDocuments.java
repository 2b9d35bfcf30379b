package dev.heddle.extensions.trials.data;

import dev.heddle.api.HttpReply;
import java.math.BigDecimal;
import java.net.HttpURLConnection;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The reading of text that may be JSON, XML or a form. */
public final class TextDocuments {
    /** Matches a form with several fields, or with one that has a value. Base64 has neither. */
    private static final Pattern FORM =
            Pattern.compile("[\\w.%\\[\\]-]++=[^&=\\s]++|(?:[\\w.%\\[\\]-]++=[^&=\\s]*+&)++[^&\\s]*+");

    private static final Pattern NUMERAL = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?");

    private TextDocuments() {}

    /** Like {@link #of}, for the body of an HTTP message or the query of a URL, which may also be a form. */
    public static Object ofBody(String body) {
        if (!FORM.matcher(body).matches()) {
            return of(body);
        }
        Map<String, List<Object>> fields = new LinkedHashMap<>();
        try {
            for (String field : body.split("&")) {
                String name = field.substring(0, Math.max(0, field.indexOf('=')));
                String value = URLDecoder.decode(field.substring(field.indexOf('=') + 1), StandardCharsets.UTF_8);
                fields.computeIfAbsent(URLDecoder.decode(name, StandardCharsets.UTF_8), first -> new ArrayList<>())
                        .add(ofUntyped(value));
            }
        } catch (IllegalArgumentException notEncoded) {
            return body;
        }
        return asMembers(fields);
    }

    /** Returns the document for a text of a format without types, in which digits stand for a number. */
    static Object ofUntyped(String text) {
        return NUMERAL.matcher(text).matches() ? new BigDecimal(text) : of(text);
    }

    /** Returns a map in which only the names that occur several times have lists. */
    static Map<String, Object> asMembers(Map<String, List<Object>> occurrences) {
        Map<String, Object> members = new LinkedHashMap<>();
        occurrences.forEach((name, values) -> members.put(name, values.size() == 1 ? values.get(0) : values));
        return members;
    }

    /** Returns maps and lists for JSON or XML, also within its strings, and otherwise the text itself. */
    public static Object of(String text) {
        String stripped = text.strip();
        if (stripped.startsWith("<") && stripped.endsWith(">")) {
            return XmlDocuments.of(stripped).orElse(text);
        }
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
            return elements.stream().map(TextDocuments::withNested).toList();
        }
        return value instanceof String text ? of(text) : value;
    }
}
