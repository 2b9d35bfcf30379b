package dev.heddle.extensions.trials.outcome;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;

/**
 * The wall-clock times that belong to an observation.
 *
 * @param execution the time at which the execution began
 * @param start the time of the {@link StartingState}
 * @param end the time of the observation
 */
public record ClockSpan(Instant execution, Instant start, Instant end) {
    /** The amount by which a time may be rounded, or be computed earlier than its request is observed. */
    private static final Duration SLACK = Duration.ofSeconds(3);

    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** Returns true for a time that the clock has shown since the starting state. It may be rounded to seconds. */
    boolean contains(Instant time) {
        return !time.isBefore(start.truncatedTo(ChronoUnit.SECONDS)) && !time.isAfter(end.plusSeconds(1));
    }

    /** Returns the distance of a time from the observation, which a shift of the clock does not change. */
    Duration offsetOf(Instant time) {
        return Duration.between(end, time);
    }

    /** Returns true if two times differ only because their runs have read the clock at different moments. */
    boolean explains(Instant own, ClockSpan otherSpan, Instant other) {
        if (hasPassed(own) && otherSpan.hasPassed(other)) {
            return true;
        }
        Duration longer = Collections.max(List.of(length(), otherSpan.length()));
        Duration tolerance = longer.plus(isWholeMinute(own) && isWholeMinute(other) ? MINUTE : SLACK);
        return offsetOf(own).minus(otherSpan.offsetOf(other)).abs().compareTo(tolerance) <= 0;
    }

    private static boolean isWholeMinute(Instant time) {
        return time.truncatedTo(ChronoUnit.MINUTES).equals(time);
    }

    private boolean hasPassed(Instant time) {
        return !time.isBefore(execution.minus(MINUTE)) && !time.isAfter(end);
    }

    private Duration length() {
        return Duration.between(start, end);
    }
}
