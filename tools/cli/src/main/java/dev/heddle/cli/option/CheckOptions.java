package dev.heddle.cli.option;

import dev.heddle.harness.schedule.Header;
import dev.heddle.runner.schedule.ScheduleFile;
import java.util.List;
import picocli.CommandLine.Mixin;

/** The options that select invariants. */
public final class CheckOptions {
    @Mixin
    private InvariantOption invariants;

    /** Returns the given options as arguments of another command. */
    public List<String> arguments() {
        return invariants.arguments();
    }

    /** Reads a schedule, and applies the checks that were given on the command line, if any. */
    public ScheduleFile read(String name) {
        ScheduleFile file = ScheduleFile.read(name);
        return file.withHeader(in(file.schedule().header()));
    }

    /** Returns the header with the checks that were given on the command line, if any. */
    public Header in(Header header) {
        return header.withChecks(invariants.in(header.checks()));
    }
}
