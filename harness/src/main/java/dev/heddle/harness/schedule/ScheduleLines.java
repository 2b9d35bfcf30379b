package dev.heddle.harness.schedule;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The lines of a schedule's text. If a {@code #} after a text may begin a comment, the checksum in the {@code origin}
 * header decides: it is a comment if only that reading gives the checksum.
 *
 * @param hasProvenComments true if the checksum has shown that each such {@code #} begins a comment
 */
record ScheduleLines(String text, ScheduleOrigin origin, boolean hasProvenComments) {
    static ScheduleLines of(String text) {
        ScheduleLines plain = new ScheduleLines(text, ScheduleOrigin.WRITTEN, false);
        Optional<String> stated = plain.header(ScheduleOrigin.KEY);
        ScheduleOrigin origin = stated.flatMap(ScheduleOrigin::find).orElse(ScheduleOrigin.WRITTEN);
        if (origin != ScheduleOrigin.FOUND || plain.hasChecksum(stated.orElseThrow())) {
            return new ScheduleLines(text, origin, false);
        }
        ScheduleLines commented = new ScheduleLines(text, origin, true);
        return commented.hasChecksum(stated.orElseThrow())
                ? commented
                : new ScheduleLines(text, ScheduleOrigin.EDITED, false);
    }

    ScheduleLine read(String line) {
        return hasProvenComments ? ScheduleLine.preferringComment(line) : ScheduleLine.of(line);
    }

    /** Returns the lines that are not blank or comments. */
    Stream<ScheduleLine> filled() {
        return text.lines().map(this::read).filter(line -> !line.content().isEmpty());
    }

    /** Returns the value of a header, with its escapes. */
    Optional<String> header(String key) {
        String start = key + ": ";
        return filled().dropWhile(line -> line.content().startsWith(ScheduleFormat.MAGIC))
                .takeWhile(ScheduleLine::isHeader).map(ScheduleLine::content)
                .filter(line -> line.startsWith(start)).map(line -> line.substring(start.length())).findFirst();
    }

    private boolean hasChecksum(String stated) {
        return ScheduleOrigin.FOUND.value(filled().map(ScheduleLine::content)).equals(stated);
    }
}
