package dev.heddle.requests.convert;

import dev.heddle.requests.document.DataTree;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The text of a form or a query. Its variables stay as they are. */
final class FormText {
    private static final Pattern VARIABLE_OR_TEXT = Pattern.compile("(\\{\\{[^}]*}})|[^{]+|\\{");

    private final List<String> pairs = new ArrayList<>();

    /** @param encoding an OpenAPI object that may have a {@code style} and {@code explode} for the value */
    void add(String name, Object value, DataTree encoding) {
        if (encoding.get("style").text().equals("deepObject")) {
            addDeep(encoded(name), value);
        } else if (value instanceof List<?> items && !encoding.get("explode").text().equals("false")) {
            items.forEach(item -> addPair(encoded(name), item));
        } else {
            addPair(encoded(name), value);
        }
    }

    private void addDeep(String key, Object value) {
        if (value instanceof Map<?, ?> members) {
            members.forEach((name, member) -> addDeep(key + "[" + encoded(name.toString()) + "]", member));
        } else if (value instanceof List<?> items) {
            for (int i = 0; i < items.size(); i++) {
                addDeep(key + "[" + i + "]", items.get(i));
            }
        } else {
            addPair(key, value);
        }
    }

    private void addPair(String key, Object value) {
        pairs.add(key + "=" + encoded(plain(value)));
    }

    String text() {
        return String.join("&", pairs);
    }

    /** Returns a value as one line: a string without quotes, a list with commas, and an object as JSON. */
    static String plain(Object value) {
        if (value instanceof List<?> items) {
            return items.stream().map(FormText::plain).collect(Collectors.joining(","));
        }
        return value instanceof Map<?, ?> ? BodyText.of(value).replaceAll("\n *", " ") : value.toString();
    }

    /** Encodes a name or a value, except for its variables. */
    static String encoded(String text) {
        return VARIABLE_OR_TEXT.matcher(text).replaceAll(part -> {
            boolean isVariable = part.group(1) != null;
            return Matcher.quoteReplacement(isVariable ? part.group() : percentEncoded(part.group()));
        });
    }

    private static String percentEncoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
