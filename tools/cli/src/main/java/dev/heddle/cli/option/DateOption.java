package dev.heddle.cli.option;

import dev.heddle.harness.schedule.StartDate;
import dev.heddle.runner.Choices;
import picocli.CommandLine.Option;

/** The option {@code --begins-at}. */
public final class DateOption {
    @Option(
            names = "--begins-at",
            paramLabel = "DATE",
            description = "The time at which the clock begins, such as 2028-02-29 or 2028-02-29T23:59:30Z"
                    + " (default: 2026-01-01, unless a scenario has its own).")
    private String text = "";

    /** Returns the date, or null if the option was not given. */
    public StartDate date() {
        return Choices.beginsAt(text);
    }
}
