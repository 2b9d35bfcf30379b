package dev.heddle.runner.suite;

import dev.heddle.harness.fuzz.FileErrors;
import dev.heddle.harness.suite.TestProgress;
import dev.heddle.runner.Share;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.check.BuildTool;
import dev.heddle.runner.check.TestLog;
import dev.heddle.runner.verdict.Verdict;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The folder with the results and the summary of a build of Gradle or sbt.
 *
 * <p>These tools may divide the classes among several JVMs, none of which knows when the build begins or ends. So each
 * JVM replaces only the verdicts of its own classes, and writes the summary of all. The task of the build deletes the
 * files of the earlier run before it starts a JVM.
 *
 * @param module a number that tells the results of this module from those of others, in all shards
 */
record BuildFolder(Path path, int module) {
    private interface Change {
        /** Changes files, and returns a line for the user. */
        String make() throws IOException;
    }

    /** @param command the command that runs the module's tests, which names the module if the build has several */
    static BuildFolder present(String command) {
        return new BuildFolder(BuildTool.present().output().resolve("heddle").resolve("test"), command.hashCode());
    }

    /** Marks classes as failed until they are saved, so that an earlier run cannot stand for a run that is killed. */
    void begin(Share share, Set<String> classNames) {
        save(share, classNames.stream().collect(Collectors.toMap(name -> name,
                name -> List.of(new TestVerdict(name, TestProgress.FIXTURE, TestVerdict.Kind.FAILED,
                        TestVerdict.Executions.NONE,
                        "has no result, because its run has not ended", List.of(), null)))));
    }

    /**
     * Replaces the verdicts of some classes. An error is only printed, because the build gets the verdicts anyway.
     *
     * @param verdicts the verdicts by the names of their classes
     * @return a line for the user; empty after an error
     */
    Optional<String> save(Share share, Map<String, List<TestVerdict>> verdicts) {
        try {
            return Optional.of(exclusively(() -> {
                Path file = SuiteResults.file(path, share);
                List<TestVerdict> all =
                        new ArrayList<>(Files.exists(file) ? SuiteResults.read(file).verdicts() : List.of());
                all.removeIf(verdict -> verdicts.containsKey(verdict.className()));
                verdicts.values().forEach(all::addAll);
                all.sort(Comparator.comparing(TestVerdict::className));
                new SuiteResults(module, share, all).write(path);
                SuiteReports reports = new SuiteReports(all, path);
                Verdict verdict = reports.verdict(share.isShard(), EmbeddedSuite.ACCEPT);
                reports.writeMarkdown(verdict);
                return reports.summary() + "; all results: " + reports.writePage(verdict);
            }));
        } catch (UsageException e) {
            TestLog.print("the summary is not written: " + e.getMessage());
            // The next run begins anew, and until then merge misses this part.
            SuiteResults.file(path, share).toFile().delete();
            return Optional.empty();
        }
    }

    /** Calls {@link KnownFlaky#update} while no other JVM of the build does. */
    String update(KnownFlaky known, List<TestVerdict> verdicts) {
        return exclusively(() -> known.update(verdicts));
    }

    private String exclusively(Change change) {
        // A JVM can lock a file only once. The monitor is of the JDK, because sbt loads Heddle for each project.
        synchronized (FileLock.class) {
            try (FileChannel lock = FileChannel.open(Files.createDirectories(path).resolve(".lock"),
                    StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                lock.lock();
                return change.make();
            } catch (IOException e) {
                throw new UsageException("cannot write to " + path + ": " + FileErrors.words(e), e);
            }
        }
    }
}
