package dev.heddle.cli.option;

import dev.heddle.harness.schedule.Checks;
import dev.heddle.harness.schedule.Header;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.schedule.ScheduleFile;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select invariants. */
public final class CheckOptions {
    @Mixin
    private InvariantOption invariants;

    @Option(
            names = "--check-every",
            paramLabel = "N",
            description = "Check invariants every N steps (default: 1, or as recorded).")
    private Integer every;

    /** Returns the given options as arguments of another command. */
    public List<String> arguments() {
        List<String> arguments = invariants.arguments();
        if (every != null) {
            arguments.addAll(List.of("--check-every", every.toString()));
        }
        return arguments;
    }

    /** Reads a schedule, and applies the checks that were given on the command line, if any. */
    public ScheduleFile read(String name) {
        ScheduleFile file = ScheduleFile.read(name);
        return file.withHeader(in(file.schedule().header()));
    }

    /** Returns the header with the checks that were given on the command line, if any. */
    public Header in(Header header) {
        Checks checks = invariants.in(header.checks());
        return header.withChecks(new Checks(checks.invariants(), checks.skipped(),
                every == null ? checks.every() : UsageException.requirePositive("--check-every", every)));
    }
}
