package dev.heddle.runner.search;

import dev.heddle.harness.search.ExecutionQueue;
import dev.heddle.harness.search.SearchOptions;
import dev.heddle.harness.search.Tally;
import dev.heddle.runner.Shard;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.save.MergedResults;
import dev.heddle.runner.save.ShardResult;
import dev.heddle.runner.verdict.TestVerdict;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** A search whose shards have already run. Only their failing executions run again. */
public final class MergedSearch implements Distribution {
    private final MergedResults shards;
    private final Consumer<String> notes;
    private Optional<String> lost = Optional.empty();

    /**
     * @param notes receives a note if a shard is missing, but another has a failure
     * @throws UsageException if the shards do not belong to one search with these settings
     */
    public MergedSearch(MergedResults shards, SearchPlan settings, Consumer<String> notes) {
        this.shards = shards;
        this.notes = notes;
        Set<Shard> seen = new HashSet<>();
        for (ShardResult result : shards.results()) {
            try {
                settings.compare((name, value) -> result.search().settings().getOrDefault(name, ""));
            } catch (UsageException e) {
                throw new UsageException(
                        e.getMessage() + ", and run 'merge' with the same --classpath, --config and --accept", e);
            }
            if (!seen.add(result.shard()) || result.shard().of() != shards.results().get(0).shard().of()) {
                throw new UsageException(
                        "shard " + result.shard() + " overlaps another shard; merge only results from a single run");
            }
        }
    }

    @Override
    public ExecutionQueue queue(SearchOptions options) {
        List<Long> failures = failingExecutions(shards.verdicts());
        Optional<String> missing = shards.missing(result -> isComplete(result, options));
        if (failures.isEmpty()) {
            lost = missing.map(
                    clause -> clause + ", and the other shards found no failures; run 'fuzz' with --shard for each");
        } else {
            missing.ifPresent(clause -> notes.accept(clause + "; those shards may contain an earlier failure"));
        }
        return new RepeatedFailures(failures);
    }

    private static List<Long> failingExecutions(List<TestVerdict> verdicts) {
        return verdicts.stream().map(one -> one.executions().firstFailed()).filter(Objects::nonNull).sorted().toList();
    }

    /** Returns true if a shard found a failure or used up its budget. With a time limit, one execution is enough. */
    private static boolean isComplete(ShardResult result, SearchOptions options) {
        long assigned = Math.floorDiv(options.executions() - result.shard().number(), result.shard().of()) + 1;
        long needed = options.timeNanos() == Long.MAX_VALUE ? assigned : Math.min(1, assigned);
        return !failingExecutions(result.verdicts()).isEmpty() || result.search().tally().executions() >= needed;
    }

    @Override
    public Optional<String> lostExecutions() {
        return lost;
    }

    @Override
    public Tally total(Tally own) {
        return shards.results().stream().map(result -> result.search().tally()).reduce(Tally.NONE, Tally::plus);
    }
}
