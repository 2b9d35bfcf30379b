package dev.heddle.cli.option;

import dev.heddle.minimizer.MinimizerOptions;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that limit minimization. */
public final class MinimizeOptions {
    @Option(
            names = "--time",
            paramLabel = "DUR",
            description = "The time limit: 30s, 5m (default: no limit).")
    private String time;

    @Mixin
    private JobsOption jobs;

    public MinimizerOptions options() {
        return new MinimizerOptions(jobs.count(), MinimizerOptions.DEFAULT_REPLAYS, nanos("--time", time));
    }

    /**
     * Returns the minimizer options for {@code fuzz}.
     *
     * @param time the time limit, or null
     */
    public static MinimizerOptions ofFind(String time, int workers) {
        return new MinimizerOptions(workers, MinimizerOptions.DEFAULT_REPLAYS, nanos("--minimize-time", time))
                .lookingAfresh();
    }

    private static long nanos(String option, String time) {
        return time == null ? Long.MAX_VALUE : Math.max(1, DurationOption.nanos(option, time));
    }
}
