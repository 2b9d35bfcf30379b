package dev.heddle.cli.option;

import dev.heddle.runner.UsageException;
import picocli.CommandLine.Option;

/** The option for the number of workers. */
public final class JobsOption {
    private static final int MAX_JOBS = 1024;

    @Option(names = "--jobs", paramLabel = "N", description = "The number of workers (default: all cores).")
    private Integer jobs;

    public int count() {
        if (jobs != null && (jobs < 1 || jobs > MAX_JOBS)) {
            throw new UsageException("--jobs must be from 1 to " + MAX_JOBS + ", was " + jobs);
        }
        return jobs == null ? Runtime.getRuntime().availableProcessors() : jobs;
    }
}
