package dev.heddle.harness.schedule;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;

/** The wall-clock time at the start of an execution. */
public record StartDate(Instant instant) {
    /** The limit that keeps the clocks, which count nanoseconds since 1970 in a {@code long}, from overflowing. */
    private static final Instant LATEST = Instant.parse("2200-01-01T00:00:00Z");

    /** The start date of an execution if neither its schedule nor its scenario specifies one. */
    public static final StartDate DEFAULT = parse("2026-01-01");

    /** @throws IllegalArgumentException unless the time lies between the years 1970 and 2200 */
    public StartDate {
        if (instant.isBefore(Instant.EPOCH) || instant.isAfter(LATEST)) {
            throw new IllegalArgumentException("the clock must start between the years 1970 and 2200, was " + instant);
        }
    }

    /**
     * Parses a time with its offset, or a date, which is taken as midnight UTC.
     *
     * @throws IllegalArgumentException if the text is neither, or is out of range
     */
    public static StartDate parse(String text) {
        try {
            return new StartDate(text.contains("T")
                    ? Instant.parse(text)
                    : LocalDate.parse(text).atStartOfDay().toInstant(ZoneOffset.UTC));
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(
                    "invalid date '" + text + "'; use a format like 2028-02-29 or 2028-02-29T23:59:30Z", e);
        }
    }

    /** Returns the text used in a schedule header. */
    public String id() {
        return instant.toString();
    }
}
