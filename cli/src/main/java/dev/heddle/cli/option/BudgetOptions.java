package dev.heddle.cli.option;

import dev.heddle.runner.UsageException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that limit a search. */
public final class BudgetOptions {
    private static final String DEFAULT_TIME = "60s";

    @Option(
            names = "--executions",
            paramLabel = "N",
            description = "The maximum number of executions (default: no limit).")
    private Long executions;

    @Option(
            names = "--time",
            paramLabel = "DUR",
            description = "The time limit: 30s, 5m (default: 60s, or no limit if --executions is given).")
    private String time;

    @Mixin
    private JobsOption jobs;

    @Option(names = "--keep-going", description = "Continue after a violation, and keep one find of each kind.")
    private boolean keepGoing;

    public long executions() {
        return executions == null ? Long.MAX_VALUE : UsageException.requirePositive("--executions", executions);
    }

    public long timeNanos() {
        return DurationOption.nanos("--time", time == null && executions == null ? DEFAULT_TIME : time);
    }

    public int jobs() {
        return jobs.count();
    }

    public boolean keepGoing() {
        return keepGoing;
    }
}
