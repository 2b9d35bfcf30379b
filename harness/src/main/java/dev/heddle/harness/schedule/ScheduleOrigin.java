package dev.heddle.harness.schedule;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * The provenance of a schedule file, as stated in its {@code origin} header. The claim {@code found} is
 * followed by a checksum of the other headers and the events, so it becomes invalid when they are edited.
 */
public enum ScheduleOrigin {
    /** A search found the schedule, and only Heddle's minimizer may have changed it. */
    FOUND("found"),
    /** The schedule was changed by hand, in an editor or in the debugger. */
    EDITED("edited"),
    /** The schedule was written by hand. This is the default, because Heddle adds the header to all its own files. */
    WRITTEN("written by hand");

    static final String KEY = "origin";
    private static final String PREFIX = KEY + ": ";

    private final String words;

    ScheduleOrigin(String words) {
        this.words = words;
    }

    /** Returns the origin as the header states it, without the checksum. */
    public String words() {
        return words;
    }

    /** @throws IllegalArgumentException if the value of the header names no origin */
    static ScheduleOrigin parse(String value) {
        return find(value).orElseThrow(() -> new IllegalArgumentException(
                "unknown origin '" + value + "'; expected '" + EDITED.words + "' or '" + WRITTEN.words + "'"));
    }

    static Optional<ScheduleOrigin> find(String value) {
        String stated = value.replaceFirst("^found [0-9a-f]{8}$", FOUND.words);
        return Stream.of(values()).filter(origin -> origin.words.equals(stated)).findFirst();
    }

    /** Returns the value of the header, given a schedule's lines without comments and blank lines. */
    String value(Stream<String> lines) {
        if (this != FOUND) {
            return words;
        }
        CRC32 checksum = new CRC32();
        lines.filter(line -> !line.startsWith(PREFIX))
                .forEach(line -> checksum.update((line + "\n").getBytes(StandardCharsets.UTF_8)));
        return words + " " + HexFormat.of().toHexDigits((int) checksum.getValue());
    }
}
