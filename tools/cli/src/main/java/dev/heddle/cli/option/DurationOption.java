package dev.heddle.cli.option;

import dev.heddle.harness.fuzz.Durations;
import dev.heddle.runner.UsageException;

/** Parses options that take a duration. */
public final class DurationOption {
    private DurationOption() {}

    /** Parses a positive duration into nanoseconds. Returns {@link Long#MAX_VALUE} for an absent option. */
    public static long nanos(String option, String text) {
        return text == null ? Long.MAX_VALUE : Durations.nanos(text).orElseThrow(
                () -> new UsageException("invalid duration '" + text + "' for " + option + "; " + Durations.FORM));
    }
}
