package dev.heddle.harness.schedule;

import dev.heddle.harness.support.file.InputText;
import dev.heddle.harness.support.text.Escapes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The text format for schedules: a first line with the version, headers, a blank line, one event per line.
 *
 * <p>Reading never executes code. Unknown input is rejected with file, line and reason.
 */
public final class ScheduleFormat {
    /** The first word of each schedule file. */
    public static final String MAGIC = "heddle-schedule";
    static final int VERSION = 1;
    /** The format version for schedules in simulated time. */
    static final int TIMED_VERSION = 2;
    /** The maximum size of a file. */
    public static final int MAX_MEBIBYTES = 256;

    private ScheduleFormat() {}

    /** Returns the text of a schedule file, which states its origin. */
    public static String write(Schedule schedule, ScheduleOrigin origin, List<String> comments) {
        String text = write(schedule, comments);
        int endOfHeaders = text.indexOf("\n\n") + 1;
        String stated = origin.value(text.lines().filter(line -> !line.isEmpty() && !line.startsWith("#")));
        return text.substring(0, endOfHeaders) + ScheduleOrigin.KEY + ": " + stated + "\n"
                + text.substring(endOfHeaders);
    }

    /** Returns a schedule as text, with comments above the events. Each comment is one line, without {@code #}. */
    public static String write(Schedule schedule, List<String> comments) {
        StringBuilder out = new StringBuilder();
        int version = schedule.header().timing().simulated() ? TIMED_VERSION : VERSION;
        out.append(MAGIC).append(' ').append(version).append('\n');
        HeaderFormat.write(schedule.header(), out);
        out.append('\n');
        for (String comment : comments) {
            out.append(comment.isEmpty() ? "#" : "# ").append(Escapes.escape(comment)).append('\n');
        }
        for (Event event : schedule.events()) {
            out.append(event.line()).append('\n');
        }
        return out.toString();
    }

    /** Returns a schedule as text, without comments. */
    public static String write(Schedule schedule) {
        return write(schedule, List.of());
    }

    /**
     * Reads a schedule file.
     *
     * @param vocabulary the known kinds of event
     */
    public static Schedule read(Path file, Vocabulary vocabulary) throws ScheduleException, IOException {
        return parse(InputText.read(file, MAX_MEBIBYTES), file.toString(), vocabulary);
    }

    /**
     * Parses a schedule.
     *
     * @param file the file name for error messages
     * @param vocabulary the known kinds of event
     */
    public static Schedule parse(String text, String file, Vocabulary vocabulary) throws ScheduleException {
        return parseText(text, file, vocabulary).schedule();
    }

    /** Parses a schedule, and keeps its text, its origin and the line of each event. */
    public static ScheduleText parseText(String text, String file, Vocabulary vocabulary) throws ScheduleException {
        return new ScheduleParser(text, file, vocabulary).parse(Runtime.getRuntime().maxMemory());
    }

    /** Returns true if a text begins like a schedule of any version. */
    public static boolean isSchedule(String beginning) {
        return beginning.lines().map(line -> ScheduleLine.of(line).content()).filter(line -> !line.isEmpty()).limit(1)
                .anyMatch(first -> first.startsWith(MAGIC + " "));
    }

    /** Returns the target that a schedule names, without parsing its events. Returns empty if it names none. */
    public static Optional<String> targetOf(String beginning) {
        try {
            return ScheduleLines.of(beginning).header("target").map(Escapes::unescape);
        } catch (IllegalArgumentException invalidEscape) {
            return Optional.empty();
        }
    }
}
