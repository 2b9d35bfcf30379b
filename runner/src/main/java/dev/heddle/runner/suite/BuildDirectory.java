package dev.heddle.runner.suite;

import dev.heddle.runner.Shard;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.check.BuildTool;
import dev.heddle.runner.check.TestLog;
import dev.heddle.runner.save.DirectoryLock;
import dev.heddle.runner.save.RunSummary;
import dev.heddle.runner.save.ShardResult;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.Verdict;
import dev.heddle.system.suite.TestProgress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The directory that holds the results and summary of a Gradle build.
 *
 * <p>These tools may divide the classes among several JVMs, none of which knows when the build starts or ends. So each
 * JVM replaces only the verdicts of its own classes, and writes the overall summary. The build task deletes the
 * previous run's files before it starts a JVM.
 *
 * @param module a number that distinguishes this module's results from other modules', across all shards
 */
record BuildDirectory(Path path, int module) {
    /** @param command the command that runs the module's tests, which names the module if the build has several */
    static BuildDirectory present(String command) {
        return new BuildDirectory(BuildTool.present().output().resolve("heddle").resolve("test"), command.hashCode());
    }

    /**
     * Marks classes as failed until they are saved, so that stale results are not mistaken for those of a killed run.
     */
    void begin(Shard shard, Set<String> classNames) {
        save(shard, classNames.stream().collect(Collectors.toMap(name -> name,
                name -> List.of(new TestVerdict(name, TestProgress.FIXTURE, TestVerdict.Kind.FAILED,
                        TestVerdict.Executions.NONE,
                        "has no result, because its run did not finish", List.of(), null)))));
    }

    /**
     * Replaces the verdicts of the given classes. An error is only printed, because the build receives the verdicts
     * anyway.
     *
     * @param verdicts the verdicts by class name
     * @return a message for the user; empty after an error
     */
    Optional<String> save(Shard shard, Map<String, List<TestVerdict>> verdicts) {
        try {
            return Optional.of(DirectoryLock.during(path, () -> {
                Path file = path.resolve(shard.fileName());
                List<TestVerdict> all =
                        new ArrayList<>(Files.exists(file) ? ShardResult.read(file).verdicts() : List.of());
                all.removeIf(verdict -> verdicts.containsKey(verdict.className()));
                verdicts.values().forEach(all::addAll);
                all.sort(Comparator.comparing(TestVerdict::className));
                new ShardResult(module, shard, all).write(path);
                RunSummary reports = new RunSummary(all, path);
                Verdict verdict = Verdict.ofTests(all, shard.isShard(), EmbeddedSuite.ACCEPT);
                reports.writeMarkdown(verdict);
                return reports.summary() + "; all results: " + reports.writePage(verdict);
            }));
        } catch (UsageException e) {
            TestLog.print("cannot write the summary: " + e.getMessage());
            // The next run starts from scratch. Until then, merge treats this shard as missing.
            path.resolve(shard.fileName()).toFile().delete();
            return Optional.empty();
        }
    }
}
