package dev.heddle.harness.schedule;

import dev.heddle.harness.support.text.Escapes;
import dev.heddle.harness.support.text.Excerpt;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** A reader and writer for the header lines of a schedule. Each instance reads one file. */
final class HeaderFormat {
    private static final List<String> REQUIRED = List.of("target", "nodes", "network", "seed");
    private static final List<String> OPTIONAL = List.of(
            "bugs", "target-options", "timing", "begins-at", "real", "properties", "skip-properties",
            "goes-past", "servers", "violation", ScheduleOrigin.KEY);
    private static final int MAX_NODES = 1000;

    private record Line(String raw, String value, int number) {}

    private final String file;
    private final Map<String, Line> lines = new LinkedHashMap<>();

    HeaderFormat(String file) {
        this.file = file;
    }

    static void write(Header header, StringBuilder out) {
        entry(out, "target", header.target());
        entry(out, "nodes", Integer.toString(header.nodes()));
        entry(out, "network", header.network().id());
        entry(out, "seed", Long.toString(header.seed()));
        words(out, "bugs", header.bugs().stream().map(HeaderFormat::word));
        words(out, "target-options", header.targetOptions().entrySet().stream()
                .map(e -> word(e.getKey()).replace("=", "\\u003d")
                        + (e.getValue().isEmpty() ? "" : "=" + word(e.getValue()))));
        entry(out, "timing", header.timing().id());
        if (header.timing().beginsAt() != null) {
            entry(out, "begins-at", header.timing().beginsAt().id());
        }
        words(out, "real", header.real().stream().map(Replacement::id));
        words(out, "properties", header.checks().invariants().stream().map(HeaderFormat::word));
        words(out, "skip-properties", header.checks().skipped().stream().map(HeaderFormat::word));
        words(out, "goes-past", header.checks().goesPast().stream().map(HeaderFormat::word));
        words(out, "servers", header.servers().stream().map(HeaderFormat::word));
        if (!header.violation().isEmpty()) {
            entry(out, "violation", header.violation());
        }
    }

    private static void entry(StringBuilder out, String key, String value) {
        // After a single word, a number sign would begin a comment.
        String escaped = Escapes.escape(value).replaceFirst("^([^ #]++ ++)#(?![0-9])", "$1\\\\u0023");
        out.append(key).append(": ").append(escaped).append('\n');
    }

    private static void words(StringBuilder out, String key, Stream<String> words) {
        List<String> all = words.toList();
        if (!all.isEmpty()) {
            out.append(key).append(": ").append(String.join(" ", all)).append('\n');
        }
    }

    /** Returns the text with its spaces escaped, and a number sign that would begin a comment. */
    private static String word(String text) {
        return Escapes.escape(text).replace(" ", "\\u0020").replaceFirst("^#", "\\\\u0023");
    }

    boolean hasRequired() {
        return lines.keySet().containsAll(REQUIRED);
    }

    void line(String line, int number) throws ScheduleException {
        int colon = line.indexOf(": ");
        if (colon <= 0) {
            throw new ScheduleException(
                    file, number, "expected a header of the form 'key: value', or a blank line before the events");
        }
        String written = line.substring(0, colon);
        String key = FormerWords.current(written);
        if (!REQUIRED.contains(key) && !OPTIONAL.contains(key)) {
            throw new ScheduleException(file, number,
                    "unknown header '" + Excerpt.ofValue(written) + "'; known headers: "
                            + String.join(", ", REQUIRED) + ", " + String.join(", ", OPTIONAL));
        }
        // Use trim() rather than strip(): Unicode whitespace is not escaped, so it must be preserved.
        String raw = line.substring(colon + 2).trim();
        try {
            if (lines.put(key, new Line(raw, Escapes.unescape(raw), number)) != null) {
                throw new ScheduleException(file, number, "duplicate header '" + key + "'; remove one of the two");
            }
        } catch (IllegalArgumentException e) {
            throw new ScheduleException(file, number, e.getMessage());
        }
    }

    Header finish(int endLine) throws ScheduleException {
        for (String key : REQUIRED) {
            if (!lines.containsKey(key)) {
                throw new ScheduleException(file, endLine, "the header '" + key + ": …' is missing");
            }
        }
        // The origin describes the file, not the schedule, so it is validated but not stored.
        parsed(ScheduleOrigin.KEY, ScheduleOrigin::parse);
        return new Header(
                value("target"),
                (int) number("nodes", 1, MAX_NODES),
                network(),
                number("seed", Long.MIN_VALUE, Long.MAX_VALUE),
                words("bugs").stream().map(Escapes::unescape).toList(),
                options(),
                parsed("timing", Timing::parse).orElse(Timing.ASYNCHRONOUS)
                        .withBeginsAt(parsed("begins-at", StartDate::parse).orElse(null)),
                parsed("real", text -> Replacement.parse(words("real"))).orElse(Set.of()),
                new Checks(
                        words("properties").stream().map(Escapes::unescape).toList(),
                        words("skip-properties").stream().map(Escapes::unescape).toList(),
                        words("goes-past").stream().map(Escapes::unescape).toList()),
                lines.containsKey("violation") ? value("violation") : "",
                words("servers").stream().map(Escapes::unescape).toList());
    }

    /** Returns a header that the file is known to have. */
    private Line header(String key) {
        return Objects.requireNonNull(lines.get(key), key);
    }

    private String value(String key) {
        return header(key).value();
    }

    private long number(String key, long low, long high) throws ScheduleException {
        try {
            long number = Long.parseLong(value(key));
            if (number >= low && number <= high) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Reported below, like a number out of range.
        }
        throw bad(key, "a whole number from " + low + " to " + high);
    }

    private NetworkKind network() throws ScheduleException {
        List<String> ids = Stream.of(NetworkKind.values()).map(NetworkKind::id).toList();
        if (!ids.contains(value("network"))) {
            throw bad("network", "one of " + String.join(", ", ids));
        }
        return NetworkKind.values()[ids.indexOf(value("network"))];
    }

    /** Parses an optional header. */
    private <T> Optional<T> parsed(String key, Function<String, T> parser) throws ScheduleException {
        Line line = lines.get(key);
        if (line == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(parser.apply(line.value()));
        } catch (IllegalArgumentException e) {
            throw new ScheduleException(file, line.number(), key + ": " + e.getMessage());
        }
    }

    private List<String> words(String key) {
        String raw = lines.containsKey(key) ? lines.get(key).raw() : "";
        return raw.isEmpty() ? List.of() : List.of(raw.split(" +"));
    }

    private SortedMap<String, String> options() throws ScheduleException {
        SortedMap<String, String> options = new TreeMap<>();
        for (String word : words("target-options")) {
            int equals = word.indexOf('=');
            if (equals == 0) {
                throw bad("target-options", "a list of 'key' or 'key=value'");
            }
            String value = equals < 0 ? "" : word.substring(equals + 1);
            options.put(Escapes.unescape(equals < 0 ? word : word.substring(0, equals)), Escapes.unescape(value));
        }
        return options;
    }

    private ScheduleException bad(String key, String expected) {
        Line line = header(key);
        return new ScheduleException(
                file, line.number(), "'" + key + ": " + line.value() + "' is not " + expected);
    }
}
