package dev.heddle.report.explanation;

import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.world.log.LogLine;
import dev.heddle.harness.world.log.Note;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules for lines logged by the application and its libraries. */
final class LibraryLog {
    private static final int MAX_LENGTH = 240;
    private static final int MIN_QUOTE = 30;
    private static final Set<String> VERBOSE_LEVELS = Set.of("DEBUG", "TRACE", LogLine.STACK);
    /** Matches a printed line whose first level is a verbose one. */
    private static final Pattern PRINTED_AS_VERBOSE =
            Pattern.compile("(?:(?!INFO|WARN|ERROR).){0,80}?\\b(DEBUG|TRACE)\\b|\\{.*\"level\":\"(DEBUG|TRACE)\"");
    /** Matches a line in Logstash's format. The group is its message. */
    private static final Pattern IN_JSON =
            Pattern.compile("^\\{(?=.*\"level\":).*?\"message\":\"((?:[^\"\\\\]++|\\\\.)*+)\".*");
    private static final Pattern KAFKA_CLIENT = Pattern.compile("\\[(Consumer|Producer) ");

    private static final Pattern LOGGING_METHOD = Pattern.compile("info|log|print.*|format|write");

    private static final Pattern START = Pattern.compile("\\b(Starting\\.\\.|Start completed|Initializing )");

    private LibraryLog() {}

    /** Returns true for a line that explains nothing, or only repeats what other notes say. */
    static boolean isNoise(Note line) {
        return VERBOSE_LEVELS.contains(line.about()) || line.site().callee().equals("poll")
                || (line.about().matches("OUT|ERR") && PRINTED_AS_VERBOSE.matcher(line.value()).lookingAt())
                || (line.about().equals("INFO") && KAFKA_CLIENT.matcher(line.value()).lookingAt())
                || Stream.of("No default snapshot store", "Using the Java serializer")
                        .anyMatch(line.value()::startsWith);
    }

    /** Returns true if a line quotes a long value of an absence, such as an exception. */
    static boolean repeats(Note line, Note other) {
        return other.kind().compareTo(Note.Kind.SETBACK) <= 0 && other.clause().values().stream().map(ShortForms::plain)
                .anyMatch(value -> value.length() > MIN_QUOTE && line.value().contains(value.substring(0, MIN_QUOTE)));
    }

    /** Returns true for an ordinary line that the application has not logged or printed itself. */
    static boolean isOfLibrary(Note line) {
        return !isWarning(line) && !LOGGING_METHOD.matcher(line.site().callee()).matches();
    }

    /** Returns true if a line only says that something starts. A pool may do so as late as the first request. */
    static boolean announcesStart(Note line) {
        return START.matcher(line.value()).find();
    }

    static boolean isWarning(Note line) {
        return line.about().matches("WARN|ERROR");
    }

    /** Returns the first clauses of a line. A stack trace is left out, as its lines depend on the JDK. */
    static String excerpt(Note line) {
        String message = IN_JSON.matcher(line.value()).replaceFirst("$1")
                .replaceFirst("(?s)\\R(\\V*\\R)?\\tat .*", "");
        String plain = ShortForms.plain(message).replaceFirst("^Cluster Node \\[\\S+\\] - ", "");
        String[] parts = plain.split("(?<=.{60})\\. |(?<=.{70}), (?=all |full )|\\.$", 2);
        return Excerpt.of(parts[0] + (parts.length > 1 && !parts[1].isBlank() ? "…" : ""), MAX_LENGTH);
    }
}
