package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.coverage.Caveats;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.result.ResultFile;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.result.SuiteSummary;
import dev.heddle.runner.result.TestPolicy;
import dev.heddle.runner.save.DirectoryLock;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.Verdict;
import dev.heddle.system.suite.TestProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The directory that holds the results and summary of a Gradle build.
 *
 * <p>Gradle may divide the classes among several JVMs, none of which knows when the build starts or ends. So each
 * JVM replaces only the verdicts of its own classes, and writes the overall summary. The build task deletes the
 * previous run's files before it starts a JVM.
 *
 * @param module a number that distinguishes this module's results from other modules', across all shards
 */
record BuildDirectory(Path path, int module, TestPolicy policy, Consumer<String> notes) {

    /** Marks classes as failed until they end, so that stale results are not mistaken for those of a killed run. */
    void begin(List<String> classNames) {
        replace(classNames, classNames.stream().map(name -> TestVerdict.notRun(name, TestProgress.FIXTURE,
                Status.FAILED, "has no result, because its run did not finish")).toList(), new Caveats(Set.of()));
    }

    /** Saves the verdicts of classes, and tells the user where the summary is. */
    void end(List<String> classNames, List<TestVerdict> verdicts, Caveats caveats) {
        replace(classNames, verdicts, caveats).ifPresent(notes);
    }

    /** Returns a message for the user. An error is only a note, because the build receives the verdicts anyway. */
    private Optional<String> replace(List<String> classNames, List<TestVerdict> verdicts, Caveats caveats) {
        try {
            return Optional.of(DirectoryLock.during(path, () -> write(withOthers(classNames, verdicts, caveats))));
        } catch (UsageException e) {
            notes.accept("cannot write the summary: " + e.getMessage());
            discard();
            return Optional.empty();
        }
    }

    private SuiteSummary withOthers(List<String> classNames, List<TestVerdict> verdicts, Caveats caveats) {
        Path file = path.resolve(policy.shard().fileName());
        List<TestVerdict> all = new ArrayList<>();
        Set<Remark> remarks = new HashSet<>(caveats.remarks());
        if (Files.exists(file)) {
            ResultFile.read(file).suite().ifPresent(earlier -> {
                all.addAll(earlier.verdicts());
                remarks.addAll(earlier.caveats().remarks());
            });
        }
        all.removeIf(verdict -> classNames.contains(verdict.className()) || verdicts.contains(verdict));
        all.addAll(verdicts);
        all.sort(Comparator.comparing(TestVerdict::className));
        return new SuiteSummary(module, all, new Caveats(remarks), Optional.empty());
    }

    private String write(SuiteSummary all) throws IOException {
        Verdict verdict = policy.judge(all.verdicts());
        SuiteSummary suite = all.savePages(path, verdict, notes);
        RunResult result = RunResult.ofSuite(verdict, policy.shard(), suite);
        ResultFile.write(result, path);
        return result.testCounts() + suite.pages().map(pages -> "; all results: " + pages.html()).orElse("");
    }

    /** Lets the next run start from scratch. Until then, {@code merge} treats this shard as missing. */
    private void discard() {
        try {
            RunFiles.deleteEarlier(path, policy.shard().fileName()::equals);
        } catch (UsageException e) {
            notes.accept(e.getMessage());
        }
    }
}
