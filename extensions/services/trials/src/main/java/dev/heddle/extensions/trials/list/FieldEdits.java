package dev.heddle.extensions.trials.list;

import dev.heddle.extensions.trials.data.TextDocuments;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The bodies that edit one field of a resource each. A request file rarely has two edits of different fields, but only
 * those can show a lost update. The fields are those of the request, and their siblings in its reply.
 */
final class FieldEdits {
    private static final int MAX_EDITS = 8;

    /** Matches an id or a time, which the service assigns, in a name such as {@code created_at}. */
    private static final Pattern SNAKE_CASE_SUFFIX = Pattern.compile("(.*_)?(?i:id|at|date|time)");

    /** Matches an id or a time in a name such as {@code ownerId}. The case tells it from a word such as "paid". */
    private static final Pattern CAMEL_CASE_SUFFIX = Pattern.compile(".*[a-z](Id|At|Date|Time)");

    /** Matches the other fields that the service assigns, or that a client must not change blindly. */
    private static final Pattern PROTECTED_WORD =
            Pattern.compile("(?i).*(password|token|secret|slug|version|count|created|updated).*");

    /** Matches the names of fields by which other requests may find the resource. Their edits come last. */
    private static final Pattern IDENTIFYING = Pattern.compile("(?i)e?-?mail|(user_?)?name|title|login");

    private static final Pattern PLAIN_NAME = Pattern.compile("[\\w-]+");
    private static final Pattern CONSTANT = Pattern.compile("[A-Z_]+");

    private FieldEdits() {}

    private record Edit(List<String> path, String json) {
        boolean isIdentifying() {
            return IDENTIFYING.matcher(path.getLast()).matches();
        }

        String body() {
            String body = json;
            for (int i = path.size() - 1; i >= 0; i--) {
                body = "{\"" + path.get(i) + "\":" + body + "}";
            }
            return body;
        }
    }

    /** Returns the edits for a request that has succeeded, or none if its body is no JSON object. */
    static List<String> of(String request, String reply) {
        List<Edit> edits = new ArrayList<>();
        if (request.strip().startsWith("{") && TextDocuments.of(request) instanceof Map<?, ?> sent) {
            collect(List.of(), sent, asMap(TextDocuments.of(reply)), edits);
        }
        Stream<Edit> ordinary = edits.stream().filter(edit -> !edit.isIdentifying());
        Stream<Edit> identifying = edits.stream().filter(Edit::isIdentifying);
        return Stream.concat(ordinary, identifying).limit(MAX_EDITS).map(Edit::body).toList();
    }

    private static Map<?, ?> asMap(Object json) {
        return json instanceof Map<?, ?> members ? members : Map.of();
    }

    private static boolean isEditable(String name) {
        if (!PLAIN_NAME.matcher(name).matches()) {
            return false;
        }
        boolean isIdOrTime = SNAKE_CASE_SUFFIX.matcher(name).matches() || CAMEL_CASE_SUFFIX.matcher(name).matches();
        return !isIdOrTime && !PROTECTED_WORD.matcher(name).matches();
    }

    private static void collect(List<String> parent, Map<?, ?> sent, Map<?, ?> received, List<Edit> edits) {
        for (Object member : Stream.concat(sent.keySet().stream(), received.keySet().stream()).distinct().toList()) {
            String name = String.valueOf(member);
            List<String> path = Stream.concat(parent.stream(), Stream.of(name)).toList();
            if (!isEditable(name)) {
                continue;
            }
            if (sent.get(name) instanceof Map<?, ?> nested) {
                collect(path, nested, asMap(received.get(name)), edits);
            } else {
                Object current = sent.containsKey(name) ? sent.get(name) : received.get(name);
                sentValue(sent.get(name)).ifPresent(json -> edits.add(new Edit(path, json)));
                changedValue(name, current).ifPresent(json -> edits.add(new Edit(path, json)));
            }
        }
    }

    /** Returns a flag or a constant as JSON. The request probably sets this value because the stored one differs. */
    private static Optional<String> sentValue(Object sent) {
        if (sent instanceof String text && CONSTANT.matcher(text).matches()) {
            return Optional.of('"' + text + '"');
        }
        return sent instanceof Boolean flag ? Optional.of(flag.toString()) : Optional.empty();
    }

    /** Returns a value of the same form as JSON, or empty if no other value is likely to be valid. */
    private static Optional<String> changedValue(String name, Object value) {
        if (value instanceof Boolean flag) {
            return Optional.of(String.valueOf(!flag));
        }
        if (value instanceof Number number) {
            return Optional.of(new BigDecimal(number.toString()).add(BigDecimal.ONE).toPlainString());
        }
        if (value instanceof Map || value instanceof List || CONSTANT.matcher(Objects.toString(value)).matches()) {
            return Optional.empty();
        }
        String hint = (name + " " + value).toLowerCase(Locale.ROOT);
        if (hint.contains("@") || hint.contains("mail")) {
            return Optional.of("\"edited@example.com\"");
        }
        return Optional.of(hint.matches("(?s).*(://|url|image).*") ? "\"https://example.com/edited\"" : "\"edited\"");
    }
}
