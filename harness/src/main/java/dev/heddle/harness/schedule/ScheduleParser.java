package dev.heddle.harness.schedule;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A parser for the text of one schedule. */
final class ScheduleParser {
    private static final int MIB = 1 << 20;
    /** The maximum length of a line, in UTF-16 code units. */
    static final int MAX_LINE = MIB;
    /** The bytes of heap that are set aside for each event, to read and to replay it. */
    private static final int HEAP_PER_EVENT = 2048;
    private static final String TRUNCATED =
            "the last line has no line break: the file may be truncated (if it is complete, add a newline)";

    private final ScheduleLines lines;
    private final String file;
    private final Vocabulary vocabulary;
    private final Iterator<String> unread;
    private final List<Event> events = new ArrayList<>();
    private final List<Integer> eventLines = new ArrayList<>();
    /** The number of the line that was read last. */
    private int number;
    private boolean followsBlankLine;

    ScheduleParser(String text, String file, Vocabulary vocabulary) {
        this.lines = ScheduleLines.of(text);
        this.file = file;
        this.vocabulary = vocabulary;
        this.unread = text.lines().iterator();
    }

    ScheduleText parse(long heapBytes) throws ScheduleException {
        checkMagic(next());
        HeaderFormat headers = new HeaderFormat(file);
        ScheduleLine line = next();
        while (line != null && (line.isHeader() || (!followsBlankLine && !headers.hasRequired()))) {
            headers.line(line.content(), number);
            line = next();
        }
        if (line == null && !followsBlankLine && lines.origin() != ScheduleOrigin.FOUND) {
            throw error("unexpected end of file in the headers; expected a blank line followed by events");
        }
        Header header = headers.finish(number);
        for (; line != null; line = next()) {
            if (events.size() >= heapBytes / HEAP_PER_EVENT) {
                throw error("the schedule has more than " + events.size() + " events, which is too many for a heap of "
                        + heapBytes / MIB + " MiB; shorten it, or raise -Xmx");
            }
            add(line.content(), header.timing().simulated());
        }
        checkEnd(header.timing().simulated());
        return new ScheduleText(new Schedule(header, events), lines.text(), eventLines, lines.origin());
    }

    /** Returns the next line that is not blank or a comment, or null at the end. */
    private @Nullable ScheduleLine next() throws ScheduleException {
        followsBlankLine = false;
        while (unread.hasNext()) {
            String written = unread.next();
            number++;
            if (written.length() > MAX_LINE) {
                throw error("the line is longer than 1 MiB");
            }
            ScheduleLine line = lines.read(written);
            if (!line.content().isEmpty()) {
                return line;
            }
            followsBlankLine |= written.isBlank();
        }
        return null;
    }

    private void checkMagic(@Nullable ScheduleLine line) throws ScheduleException {
        String untimed = ScheduleFormat.MAGIC + " " + ScheduleFormat.VERSION;
        String timed = ScheduleFormat.MAGIC + " " + ScheduleFormat.TIMED_VERSION;
        if (line == null) {
            throw new ScheduleException(file, 1, "the file is empty; the first line must be '" + untimed + "'");
        }
        String first = line.content();
        if (first.equals(untimed) || first.equals(timed)) {
            return;
        }
        if (first.matches(ScheduleFormat.MAGIC + " [0-9]{1,9}")) {
            throw error("'" + first + "' was written by another version of Heddle; supported versions: "
                    + ScheduleFormat.VERSION + " and " + ScheduleFormat.TIMED_VERSION);
        }
        throw error("not a schedule: the first line must be '" + untimed + "' or '" + timed + "'");
    }

    private void add(String line, boolean timed) throws ScheduleException {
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
            eventLines.add(number);
        } catch (IllegalArgumentException e) {
            boolean isCut = !unread.hasNext() && !hasLastLineBreak();
            throw error(isCut ? TRUNCATED : e.getMessage());
        }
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

    /** Requires a sign that the file is whole, because a part of a schedule may pass although the bug is there. */
    private void checkEnd(boolean timed) throws ScheduleException {
        boolean hasEndEvent = !events.isEmpty() && events.getLast().last();
        if (!hasLastLineBreak() && !hasEndEvent && lines.origin() != ScheduleOrigin.FOUND) {
            throw error(TRUNCATED);
        }
        if (timed && !hasEndEvent) {
            String end = events.stream().anyMatch(ScriptLine.class::isInstance) ? "check for 60s" : "at 10s end";
            throw error("the schedule has no end event; add a final line such as '" + end + "'");
        }
    }

    private boolean hasLastLineBreak() {
        String text = lines.text();
        return text.substring(Math.max(text.lastIndexOf('\n'), text.lastIndexOf('\r')) + 1).isBlank();
    }

    private ScheduleException error(@Nullable String reason) {
        return new ScheduleException(file, number, reason);
    }
}
