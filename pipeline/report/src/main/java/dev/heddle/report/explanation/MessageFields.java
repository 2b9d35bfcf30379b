package dev.heddle.report.explanation;

import dev.heddle.harness.invariant.Evidence;
import dev.heddle.minimizer.EventShape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The fields of an execution's messages. A long message is shown without the fields that never vary. */
final class MessageFields {
    /** The lengths above which a message loses its constant fields: first the empty ones, and then others. */
    private static final int LONG = 50;
    private static final int VERY_LONG = 140;

    /** Matches a field other than the first, if its value is not nested. The groups are its name and its value. */
    private static final Pattern FIELD = Pattern.compile(
            ",? (\\w+)=(\"[^\"]*\"|\\[]|[^,=\"\\[\\](){}]*?)(?=,? \\w+=|[\\])}]+(?:$|,? \\w+=))");
    private static final Set<String> EMPTY = Set.of("", "\"\"", "0", "[]", "null", "None", "Optional.empty");

    private final Map<String, List<String>> values = new HashMap<>();
    private final Evidence evidence;

    MessageFields(Stream<String> messages, Evidence evidence) {
        this.evidence = evidence;
        messages.distinct().forEach(message -> FIELD.matcher(message).results().forEach(
                field -> values.computeIfAbsent(EventShape.kind(message) + field.group(1), any -> new ArrayList<>())
                        .add(field.group(2))));
    }

    /** Returns a message with an ellipsis in place of the fields that do not matter. */
    String shorten(String message) {
        if (message.length() <= LONG) {
            return message;
        }
        return FIELD.matcher(message).replaceAll(field -> {
            List<String> seen = values.getOrDefault(EventShape.kind(message) + field.group(1), List.of());
            boolean constant = seen.size() > 1 && seen.stream().allMatch(field.group(2)::equals);
            boolean dull = EMPTY.contains(field.group(2))
                    || (message.length() > VERY_LONG && !evidence.mentions(field.group(2)));
            return constant && dull ? " …" : "$0";
        }).replaceAll("( …)+", " …");
    }
}
