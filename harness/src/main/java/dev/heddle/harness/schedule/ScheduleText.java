package dev.heddle.harness.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A schedule with the text from which it was read.
 *
 * @param text the decoded text, with its comments and line breaks
 * @param eventLines the 1-based line number of each event
 * @param origin the origin, after its checksum was verified
 */
public record ScheduleText(Schedule schedule, String text, List<Integer> eventLines, ScheduleOrigin origin) {
    /** Returns a schedule with the text that Heddle writes for it. */
    public static ScheduleText of(Schedule schedule) {
        String text = ScheduleFormat.write(schedule);
        int last = (int) text.lines().count();
        List<Integer> numbers = IntStream.rangeClosed(last - schedule.events().size() + 1, last).boxed().toList();
        return new ScheduleText(schedule, text, numbers, ScheduleOrigin.WRITTEN);
    }

    /** Returns all lines, without their line breaks. */
    public List<String> lines() {
        return text.lines().toList();
    }

    /**
     * Returns the 1-based numbers of the events whose text may include a comment that a person has added. Such a
     * {@code #} was read as text.
     */
    public List<Integer> eventsWithPossibleComment() {
        if (origin == ScheduleOrigin.FOUND) {
            return List.of();
        }
        List<String> lines = lines();
        return IntStream.rangeClosed(1, eventLines.size())
                .filter(event -> ScheduleLine.isAmbiguous(lines.get(eventLines.get(event - 1) - 1))).boxed().toList();
    }

    /**
     * Returns the text with a seed, and with some events replaced. The other lines, the comments and the origin stay.
     *
     * @param replacements by the 1-based number of an event, the events that take its place; none to remove it
     */
    public String replacing(long seed, Map<Integer, List<Event>> replacements) {
        ScheduleLines reader = ScheduleLines.of(text);
        List<String> result = new ArrayList<>();
        List<String> contents = new ArrayList<>();
        int event = 0;
        int number = 0;
        for (String line : lines()) {
            number++;
            boolean isEvent = event < eventLines.size() && eventLines.get(event) == number;
            event += isEvent ? 1 : 0;
            List<Event> others = isEvent ? replacements.get(event) : null;
            if (others == null) {
                boolean isOldSeed =
                        reader.read(line).content().startsWith("seed: ") && seed != schedule.header().seed();
                String kept = isOldSeed ? line.replaceFirst("[-+]?[0-9]+", Long.toString(seed)) : line;
                result.add(kept);
                contents.add(reader.read(kept).content());
            } else {
                result.addAll(replaced(line, reader.read(line).comment(), others));
                others.forEach(other -> contents.add(other.line()));
            }
        }
        if (origin == ScheduleOrigin.FOUND) {
            String stated = origin.value(contents.stream().filter(content -> !content.isEmpty()));
            result.replaceAll(line -> reader.read(line).content().startsWith(ScheduleOrigin.KEY + ": ")
                    ? line.replaceFirst("found[ \\t]+\\w+", stated)
                    : line);
        }
        String lineBreak = text.contains("\r\n") ? "\r\n" : "\n";
        return String.join(lineBreak, result) + lineBreak;
    }

    /** Returns the lines for some events. The comment gets a line of its own if it could be taken for a text. */
    private static List<String> replaced(String line, String comment, List<Event> events) {
        String indent = line.substring(0, line.length() - line.stripLeading().length());
        List<String> lines = new ArrayList<>(events.stream().map(event -> indent + event.line()).toList());
        if (comment.isEmpty()) {
            return lines;
        }
        if (!lines.isEmpty() && ScheduleLine.of(lines.getLast() + comment).comment().equals(comment)) {
            lines.set(lines.size() - 1, lines.getLast() + comment);
        } else {
            lines.addFirst(indent + comment.strip());
        }
        return lines;
    }
}
