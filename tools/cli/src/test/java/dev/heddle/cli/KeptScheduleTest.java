package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.Shard;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.result.ResultFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code heddle fuzz} replays the regression schedules first. The searches here are without the seeded bug. */
class KeptScheduleTest {
    @TempDir
    private Path out;
    @TempDir
    private Path regressions;
    private Path kept;

    @BeforeEach
    void keepAFailure() {
        CliRun.fuzzToy(out, "--bug", ToyTargets.GREEDY, "--seed", "7", "--keep", "--regressions=" + regressions);
        kept = regressions.resolve("toy-fair-share-7.schedule");
    }

    private CliRun fuzz(String... options) {
        Stream<String> usual = Stream.of("--seed=7", "--executions=10", "--regressions=" + regressions);
        return CliRun.fuzzToy(out, Stream.concat(usual, Stream.of(options)).toArray(String[]::new));
    }

    @Test
    void aScheduleThatStillFailsEndsTheRun() {
        CliRun run = fuzz("--json");

        assertEquals(ExitCode.VIOLATION, run.exit(), run.toString());
        assertEquals("fair-share", ((Map<?, ?>) run.json().get("violation")).get("invariant"));
        assertEquals(0L, run.json().get("executions"));
        assertTrue(Files.exists(out.resolve(kept.getFileName() + ".html")));
    }

    @Test
    void aSearchWithoutAViolationDoesNotHideIt() {
        CliRun run = fuzz("--keep-going");

        assertEquals(ExitCode.VIOLATION, run.exit(), run.toString());
        assertTrue(run.out().contains("10 executions"), run.out());
        assertTrue(run.out().endsWith("1 regression schedule did not pass; see above\n"), run.out());
    }

    @Test
    void mergeDoesNotHideIt() {
        fuzz("--shard=1/2", "--keep-going");
        fuzz("--shard=2/2", "--keep-going");

        CliRun merged = CliRun.toy("merge", out.toString(), "--out=" + out);

        assertEquals(ExitCode.VIOLATION, merged.exit(), merged.toString());
        assertEquals(1, merged.out().lines().filter(line -> line.startsWith(kept.getFileName() + ": ")).count());
    }

    @Test
    void theSearchFollowsOnceTheBugIsFixed() throws IOException {
        Files.writeString(kept, Files.readString(kept).replaceFirst("(?m)^bugs?:.*\n", ""));

        CliRun run = fuzz("--json");

        assertEquals(ExitCode.OK, run.exit(), run.toString());
        assertEquals(1, ((List<?>) run.json().get("regressions")).size());
        assertEquals(10L, run.json().get("executions"));
    }

    @Test
    void aScheduleWhoseFaultCannotHappenIsStale() throws IOException {
        String fixed = Files.readString(kept).replaceFirst("(?m)^bugs?:.*\n", "");
        Files.writeString(kept, fixed + "crash n1\ncrash n1\n");

        CliRun run = fuzz();

        assertEquals(ExitCode.INCONCLUSIVE, run.exit(), run.toString());
        assertTrue(run.out().contains("is stale") && run.out().contains("10 executions"), run.out());
        assertEquals(ExitCode.OK, fuzz("--waive=replayed:" + kept.getFileName()).exit());
    }

    @Test
    void aCommentThatMayHaveBeenReadAsTextIsNoPass() throws IOException {
        String fixed = Files.readString(kept).replaceFirst("(?m)^bugs?:.*\n", "");
        Files.writeString(kept, fixed.replaceFirst("(?m)^deliver .*", "$0 # see #12"));

        assertEquals(ExitCode.INCONCLUSIVE, fuzz().exit());
    }

    @Test
    void aDamagedScheduleIsNoPass() throws IOException {
        Files.writeString(kept, "nonsense");

        assertEquals(ExitCode.USAGE, fuzz().exit());
    }

    @Test
    void theSearchIsNamedAfterTheExecutionsThatFinished() throws IOException {
        CliRun.fuzzToy(out, "--seed=7", "--executions=10", "--shard=1/2");

        try (Stream<Path> files = Files.walk(out)) {
            Path result = files.filter(file -> Shard.isFileName(file.getFileName().toString())).findAny().orElseThrow();
            assertEquals("fuzz seed 7, shard 1/2, 5 executions", ResultFile.read(result).cases().get(0).name());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"typo", "wrong/src/test/heddle"})
    void aMistypedDirectoryIsReported(String directory) {
        CliRun run = CliRun.fuzzToy(out, "--executions=10", "--regressions=" + out.resolve(directory));

        assertTrue(run.err().contains(directory + " is not a directory"), run.err());
    }

    @Test
    void mergeNamesThePageAfterADownload(@TempDir Path downloads) throws IOException {
        fuzz("--shard=1/1");
        Path moved = Files.move(out, downloads.resolve("shard"));

        CliRun merged = CliRun.toy("merge", moved.toString(), "--out=" + out);

        assertTrue(merged.out().contains("report: " + moved.resolve(kept.getFileName() + ".html")), merged.out());
    }
}
