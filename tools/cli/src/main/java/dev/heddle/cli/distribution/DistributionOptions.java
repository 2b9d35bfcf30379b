package dev.heddle.cli.distribution;

import dev.heddle.runner.Shard;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.pipeline.FuzzResult;
import dev.heddle.runner.save.MergedResults;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.save.ShardResult;
import dev.heddle.runner.search.Distribution;
import dev.heddle.runner.search.Joining;
import dev.heddle.runner.search.Joining.SharedSearch;
import dev.heddle.runner.search.MergedSearch;
import dev.heddle.runner.search.SearchPlan;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that divide a search among machines. */
public final class DistributionOptions {
    @Option(
            names = "--join",
            paramLabel = "HOST",
            split = ",",
            description = "Distribute the search across these comma-separated hosts, each running the same command."
                    + " 'kubernetes' discovers the job's other pods. All hosts need the same secret in the"
                    + " environment variable " + Joining.SECRET + ".")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--bind",
            paramLabel = "ADDRESS[:PORT]",
            description = "The address of this machine for --join. '*' matches any number, as in '10.0.0.*'"
                    + " (default: 127.0.0.1, which other machines cannot reach).")
    private String address = "127.0.0.1";

    @Option(names = "--merged", hidden = true, description = "The results of all shards.")
    private List<Path> merged = new ArrayList<>();

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    /**
     * Runs a search with the configured distribution. Returns the exit code.
     *
     * @param classPath the jars and directories of the user's scenario
     */
    public int run(
            SettingValues values, List<Path> classPath, Consumer<String> notes, ToIntFunction<Distribution> search) {
        check(values);
        if (!hosts.isEmpty()) {
            SearchPlan settings = CommandSettings.of(command, values, classPath);
            try (SharedSearch shared = JoinJar.load().join(hosts, address, settings, notes)) {
                return search.applyAsInt(shared);
            }
        }
        return search.applyAsInt(merged.isEmpty() ? Distribution.NONE
                : new MergedSearch(MergedResults.read(merged), CommandSettings.of(command, values, classPath), notes));
    }

    private void check(SettingValues values) {
        boolean shard = values.has(Settings.SHARD);
        String option = shard ? "--shard" : "--join";
        if (shard && !hosts.isEmpty()) {
            throw new UsageException("--join and --shard cannot be combined; remove one");
        } else if (shard || !hosts.isEmpty()) {
            if (!values.has(Settings.SEED)) {
                throw new UsageException(
                        option + " requires --seed, so that all processes run the same search; add --seed N");
            } else if (values.get(Settings.WRITE_ACCEPTED)) {
                throw new UsageException(option + " and --write-accepted cannot be combined; remove one");
            }
        }
    }

    /** Saves the result of this shard. Returns a note for the user. */
    public String saveShard(FuzzResult result, SettingValues values, List<Path> classPath, RunFiles files) {
        Shard shard = values.get(Settings.SHARD);
        ShardResult.Search search = new ShardResult.Search(CommandSettings.arguments(command),
                CommandSettings.of(command, values, classPath).values(), result.search().tally());
        Path file = files.saveRelative(shard.fileName(), new ShardResult(0, shard, result.verdicts(), search)::json);
        return "the result of shard " + shard + " is in " + file
                + "; when all shards have finished, run 'merge' with their directories";
    }
}
