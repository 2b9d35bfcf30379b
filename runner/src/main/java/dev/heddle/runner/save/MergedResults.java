package dev.heddle.runner.save;

import dev.heddle.runner.Shard;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.verdict.TestVerdict;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The results of all shards and modules of a run. */
public record MergedResults(List<ShardResult> results) {
    /** @throws UsageException if a file is unreadable, or the files belong to different kinds of run */
    public static MergedResults read(List<Path> files) {
        List<ShardResult> results = files.stream().map(ShardResult::read).toList();
        for (int i = 1; i < files.size(); i++) {
            if ((results.get(i).search() == null) != (results.get(0).search() == null)) {
                throw new UsageException("cannot combine results from 'fuzz' and 'test' (" + files.get(0) + " and "
                        + files.get(i) + "); merge each kind separately");
            }
        }
        return new MergedResults(results);
    }

    /** Returns the verdicts of all shards, sorted by class. */
    public List<TestVerdict> verdicts() {
        // Verdicts are duplicated if a directory was reused for several shards and copied after each one.
        Set<Object> seen = new HashSet<>();
        return results.stream().flatMap(result -> result.verdicts().stream())
                .filter(verdict -> seen.add(List.of(verdict.name(), verdict.outcome(), verdict.executions())))
                .sorted(Comparator.comparing(TestVerdict::className)).toList();
    }

    /** Returns a clause that names the shards for which some module has no complete result, if there are any. */
    public Optional<String> missing(Predicate<ShardResult> complete) {
        Set<Shard> missing = new LinkedHashSet<>();
        for (ShardResult result : results) {
            Set<Shard> present = results.stream().filter(other -> other.module() == result.module()).filter(complete)
                    .map(ShardResult::shard).collect(Collectors.toSet());
            IntStream.rangeClosed(1, result.shard().of()).mapToObj(number -> new Shard(number, result.shard().of()))
                    .filter(shard -> !present.contains(shard)).forEach(missing::add);
        }
        return missing.stream().map(Shard::toString).reduce((names, name) -> names + ", " + name)
                .map(names -> "the results of " + names + " are missing or incomplete");
    }

    /** Returns these results, or throws a {@link UsageException} if a shard is missing. */
    public MergedResults requireAllShards() {
        missing(result -> true).ifPresent(clause -> {
            throw new UsageException(clause + "; run those shards with the same tests, and pass their directories too");
        });
        return this;
    }
}
