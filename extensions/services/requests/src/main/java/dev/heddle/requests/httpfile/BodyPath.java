package dev.heddle.requests.httpfile;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The way to one value in a JSON body.
 *
 * @param steps names of members, and indexes of items; a negative index counts from the end
 */
record BodyPath(List<String> steps) {
    static final BodyPath ROOT = new BodyPath(List.of());

    private static final Pattern STEP = Pattern.compile("\\.(?<name>[^.\\[\\]*/()\\s]+)"
            + "|\\.?\\[(?:(?<index>-?\\d+)|(?<last>-1):|'(?<single>[^']*)'|\"(?<double>[^\"]*)\")]");
    private static final Pattern INDEX = Pattern.compile("-?\\d{1,9}");

    /** Parses a JSONPath, whose {@code $} is optional. Returns nothing for filters, wildcards and XPath. */
    static Optional<BodyPath> parse(String text) {
        String rest = text.matches("\\$([.\\[].*)?") ? text.substring(1) : "." + text;
        List<String> steps = new ArrayList<>();
        Matcher step = STEP.matcher(rest);
        for (int at = 0; at < rest.length(); at = step.end()) {
            if (!step.region(at, rest.length()).lookingAt()) {
                return Optional.empty();
            }
            Stream.of("name", "index", "last", "single", "double")
                    .flatMap(group -> Stream.ofNullable(step.group(group)))
                    .forEach(steps::add);
        }
        return Optional.of(new BodyPath(List.copyOf(steps)));
    }

    BodyPath then(String step) {
        return new BodyPath(Stream.concat(steps.stream(), Stream.of(step)).toList());
    }

    /** Returns the value in a body, or nothing if it is absent or null. The root of any other text is that text. */
    Optional<String> read(String body) {
        Optional<Object> value = JsonText.parse(body);
        if (value.isEmpty() && steps.isEmpty()) {
            return Optional.of(body).filter(text -> !text.isBlank());
        }
        for (String step : steps) {
            value = value.flatMap(parent -> child(parent, step));
        }
        return value.map(JsonText::plain);
    }

    private static Optional<Object> child(Object parent, String step) {
        if (parent instanceof Map<?, ?> members) {
            return Optional.ofNullable(members.get(step));
        }
        if (!(parent instanceof List<?> items)) {
            return Optional.empty();
        }
        if (step.equals("length")) {
            return Optional.of(items.size());
        }
        if (!INDEX.matcher(step).matches()) {
            return Optional.empty();
        }
        int written = Integer.parseInt(step);
        int index = written < 0 ? items.size() + written : written;
        return index >= 0 && index < items.size() ? Optional.ofNullable(items.get(index)) : Optional.empty();
    }
}
