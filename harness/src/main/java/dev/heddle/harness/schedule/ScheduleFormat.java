package dev.heddle.harness.schedule;

import dev.heddle.harness.support.text.Escapes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The UTF-8 text format for schedules: a first line with the version, headers, a blank line, one event per line.
 *
 * <p>Reading never executes code. Unknown input is rejected with file, line and reason.
 */
public final class ScheduleFormat {
    /** The first word of each schedule file. */
    public static final String MAGIC = "heddle-schedule";
    private static final int VERSION = 1;
    /** The format version for schedules in simulated time. */
    private static final int TIMED_VERSION = 2;
    private static final int MIB = 1 << 20;
    /** The maximum length of a line, in UTF-16 code units. */
    static final int MAX_LINE = MIB;
    /** The maximum size of a file, in bytes. */
    private static final long MAX_FILE = 256L * MIB;

    private ScheduleFormat() {}

    /** Returns the text of a schedule file, which states its origin. */
    public static String write(Schedule schedule, ScheduleOrigin origin, List<String> comments) {
        String text = write(schedule, comments);
        int endOfHeaders = text.indexOf("\n\n") + 1;
        return text.substring(0, endOfHeaders) + origin.line(text) + "\n" + text.substring(endOfHeaders);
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
        if (Files.size(file) > MAX_FILE) {
            throw new ScheduleException(file.toString(), 1, "the file is larger than " + MAX_FILE / MIB + " MiB");
        }
        return parse(decode(Files.readAllBytes(file), file.toString()), file.toString(), vocabulary);
    }

    /**
     * Parses a schedule.
     *
     * @param file the file name for error messages
     * @param vocabulary the known kinds of event
     */
    public static Schedule parse(String text, String file, Vocabulary vocabulary) throws ScheduleException {
        List<String> lines = lines(text, file);
        checkMagic(lines.get(0), file);
        HeaderFormat headers = new HeaderFormat(file);
        int i = 1;
        while (i < lines.size() && !lines.get(i).isEmpty()) {
            if (!lines.get(i).startsWith("#")) {
                headers.line(lines.get(i), i + 1);
            }
            i++;
        }
        if (i == lines.size()) {
            throw new ScheduleException(
                    file, i, "unexpected end of file in the headers; expected a blank line followed by events");
        }
        Header header = headers.finish(i + 1);
        List<Event> events = events(lines, i + 1, file, vocabulary, header.timing().simulated());
        return new Schedule(header, events);
    }

    private static List<Event> events(
            List<String> lines, int start, String file, Vocabulary vocabulary, boolean timed)
            throws ScheduleException {
        List<Event> events = new ArrayList<>(lines.size() - start);
        for (int i = start; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            Event before = events.isEmpty() ? null : events.getLast();
            try {
                Event event = ScriptLine.parse(line).orElseGet(() -> vocabulary.parse(line));
                if (before != null && before.last() && !(timed && event.ends(before))) {
                    throw new IllegalArgumentException("nothing can follow '" + before.line()
                            + "', which ends the execution; remove one of the two"
                            + (timed ? ", or put a line such as 'at 60s next round' after a 'recovery-phase'" : ""));
                }
                checkTime(event, before, timed);
                events.add(event);
            } catch (IllegalArgumentException e) {
                throw new ScheduleException(file, i + 1, e.getMessage());
            }
        }
        if (timed && (events.isEmpty() || !events.getLast().last())) {
            String end = events.stream().anyMatch(ScriptLine.class::isInstance) ? "check for 60s" : "at 10s end";
            throw new ScheduleException(
                    file, lines.size(), "the schedule has no end event; add a final line such as '" + end + "'");
        }
        return events;
    }

    private static void checkTime(Event event, @Nullable Event before, boolean timed) {
        if (timed && event.atNanos() == Event.UNTIMED) {
            throw new IllegalArgumentException("an event in simulated time needs a timestamp, such as 'at 14.2s "
                    + event.line() + "'");
        }
        if (!timed && event.atNanos() != Event.UNTIMED) {
            throw new IllegalArgumentException("an event with a timestamp requires the header 'timing: simulated'");
        }
        if (before != null && event.atNanos() < before.atNanos()) {
            throw new IllegalArgumentException("this event is earlier than the previous event, which is at "
                    + Form.seconds(before.atNanos()) + "; sort the events by time");
        }
    }

    private static void checkMagic(String first, String file) throws ScheduleException {
        if (first.equals(MAGIC + " " + VERSION) || first.equals(MAGIC + " " + TIMED_VERSION)) {
            return;
        }
        if (first.matches(MAGIC + " [0-9]{1,9}")) {
            throw new ScheduleException(
                    file, 1, "'" + first + "' was written by another version of Heddle; supported versions: "
                            + VERSION + " and " + TIMED_VERSION);
        }
        throw new ScheduleException(
                file, 1, "not a schedule: the first line must be '" + MAGIC + " " + VERSION + "' or '" + MAGIC + " "
                        + TIMED_VERSION + "'");
    }

    private static List<String> lines(String text, String file) throws ScheduleException {
        List<String> lines = new ArrayList<>();
        int start = 0;
        while (start < text.length()) {
            int end = text.indexOf('\n', start);
            int line = lines.size() + 1;
            if (end < 0) {
                throw new ScheduleException(
                        file, line, "the last line has no line break: the file may be truncated (if it is complete, add"
                                + " a newline)");
            }
            if (end - start > MAX_LINE) {
                throw new ScheduleException(file, line, "the line is longer than 1 MiB");
            }
            int stop = end > start && text.charAt(end - 1) == '\r' ? end - 1 : end;
            String content = text.substring(start, stop);
            if (content.indexOf('\0') >= 0) {
                throw new ScheduleException(
                        file, line, "unexpected NUL byte; escape it as \\u0000");
            }
            lines.add(content);
            start = end + 1;
        }
        if (lines.isEmpty()) {
            throw new ScheduleException(file, 1, "the file is empty; the first line must be '" + MAGIC + " 1'");
        }
        return lines;
    }

    private static String decode(byte[] bytes, String file) throws ScheduleException {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length);
        if (StandardCharsets.UTF_8.newDecoder().decode(in, out, true).isError()) {
            int line = 1;
            for (int i = 0; i < in.position(); i++) {
                line += bytes[i] == '\n' ? 1 : 0;
            }
            throw new ScheduleException(file, line, "not a schedule: invalid UTF-8");
        }
        return out.flip().toString();
    }
}
