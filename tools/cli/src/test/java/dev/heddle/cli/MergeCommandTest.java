package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.targets.Catalog;
import dev.heddle.runner.Shard;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.result.ResultFile;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.result.SuiteSummary;
import dev.heddle.runner.stored.StoredFormat;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code heddle fuzz --shard}, and {@code heddle merge}. */
class MergeCommandTest {
    @TempDir
    private Path directory;

    private CliRun run(String out, String... arguments) {
        return CliRun.toy(Stream.concat(Stream.of(arguments), Stream.of("--out", directory.resolve(out).toString()))
                .toArray(String[]::new));
    }

    private CliRun merge(String... options) {
        return run("merged", Stream.concat(Stream.of("merge", directory.resolve("shards").toString(), "--json"),
                Stream.of(options)).toArray(String[]::new));
    }

    private String file(String out, String name) throws IOException {
        return Files.readString(directory.resolve(out).resolve("toy-greedy-45-7").resolve(name));
    }

    @Test
    void mergedShardsGiveTheFilesOfOneSearch() throws IOException {
        String[] search = {
            "fuzz", "toy", "--bug", ToyTargets.GREEDY, "--seed", "7", "--keep-going", "--executions", "60"
        };
        Map<?, ?> whole = run("whole", Stream.concat(Stream.of(search), Stream.of("--json")).toArray(String[]::new))
                .json();
        for (String shard : List.of("1/3", "2/3", "3/3")) {
            CliRun run = run("shards", Stream.concat(Stream.of(search), Stream.of("--shard", shard))
                    .toArray(String[]::new));
            assertTrue(run.err().contains("the result of shard " + shard + " is in "), run.err());
        }
        CliRun merged = merge();
        assertEquals(ExitCode.VIOLATION, merged.exit(), merged.toString());
        for (String stage : List.of("found", "minimized")) {
            Path ofShard = Path.of((String) ((Map<?, ?>) merged.json().get(stage)).get("schedule"));
            assertEquals(file("whole", stage + ".schedule"), Files.readString(ofShard));
            assertTrue(file("merged", "index.html").contains("href=\"../../" + directory.relativize(ofShard)));
        }
        for (String member : List.of("executions", "deliveries", "simulatedTime", "endedBy", "signatures", "notCovered",
                "unchecked", "violation", "explanation")) {
            assertEquals(whole.get(member), merged.json().get(member), member);
        }
    }

    @Test
    void missingShardIsAnErrorUnlessTheOthersFoundSomething() {
        run("shards", "fuzz", "toy", "--seed", "7", "--executions", "10", "--shard", "2/2");
        assertInconclusive(
                "the results of shard 1/2 are missing or incomplete, and the other shards found no failures");
        run("shards", "fuzz", "toy", "--seed", "7", "--executions", "10", "--shard", "1/2");
        assertEquals(10L, merge().json().get("executions"));
    }

    @Test
    @Tag("long")
    void doesNotReportTheCoverageOfItsOwnProcess() {
        String shards = directory.resolve("shards").toString();
        CliRun shard = CliRun.distribution(
                "fuzz", "pingpong", "--seed", "1", "--executions", "5", "--shard", "1/1", "--out", shards);
        assertTrue(shard.toString().contains(" lines ran"), shard.toString());
        CliRun merged = CliRun.distribution("merge", shards, "--out", directory.resolve("merged").toString());
        assertEquals(ExitCode.OK, merged.exit(), merged.toString());
        assertFalse(merged.toString().contains(" lines ran"), merged.toString());
    }

    @Test
    void shardsOfDifferentSearchesAreRefused() {
        run("shards", "fuzz", "toy", "--seed", "7", "--executions", "10", "--shard", "1/2");
        run("shards", "fuzz", "toy", "--seed", "8", "--executions", "10", "--shard", "2/2");
        assertRefused("--seed is '7' in shard 1/2 and '8' in shard 2/2");
    }

    @Test
    void shardsMustAcceptTheSameCauses() throws IOException {
        for (String shard : List.of("1/2", "2/2")) {
            Path causes = Files.writeString(directory.resolve("causes.txt"), "toy\n  fails with " + shard);
            run("shards", "fuzz", "toy", "--seed", "7", "--executions", "10", "--shard", shard, "--accept=" + causes);
        }

        assertRefused("accepted failures is '1/2' in shard 1/2 and '2/2' in shard 2/2");
    }

    @Test
    void shardsMayDifferInTheirOutput() {
        run("shards", "fuzz", "toy", "--seed", "7", "--executions", "10", "--shard", "1/2");
        run("shards", "fuzz", "toy", "--seed", "7", "--executions", "10", "--shard", "2/2", "--quiet");

        assertEquals(10L, merge().json().get("executions"));
    }

    @Test
    void invalidInputIsRejected() throws IOException {
        Path shards = Files.createDirectories(directory.resolve("shards"));
        assertRefused("found no results from 'fuzz --shard' or 'test' in " + shards);
        Files.writeString(shards.resolve("result-1-of-2.json"), "part\tx");
        assertRefused("result-1-of-2.json is corrupt, or was not written by Heddle");
        assertTrue(CliRun.toy("fuzz", "toy", "--seed", "1", "--shard", "3/2").err()
                .contains("expected K/N"));
        assertTrue(CliRun.toy("fuzz", "toy", "--shard", "1/2").err().contains("--shard requires --seed"));
        assertTrue(CliRun.toy("fuzz", "toy", "--shard", "1/2", "--join", "localhost").err()
                .contains("--join and --shard cannot be combined"));
    }

    /** Runs the only part of a search, and returns its file. */
    private Path onlyPart() {
        run("shards", "fuzz", "toy", "--seed", "7", "--executions", "10", "--shard", "1/1");
        return directory.resolve("shards/toy-none-7/result-1-of-1.json");
    }

    @Test
    void aMemberThatIsNullIsDamage() throws IOException {
        Path part = onlyPart();
        Files.writeString(part, Files.readString(part).replace("\"shard\":", "\"shard\":null,\"other\":"));
        assertRefused("result-1-of-1.json is corrupt");
    }

    @Test
    void aLinkAmongTheResultsIsNotWrittenThrough() throws IOException {
        Path victim = Files.writeString(directory.resolve("victim"), "mine");
        Path shards = Files.createDirectories(directory.resolve("shards"));
        savePassedTest(shards);
        Files.createSymbolicLink(shards.resolve("summary.md"), victim);

        CliRun merged = run("shards", "merge", shards.toString());
        assertEquals("mine", Files.readString(victim));
        assertTrue(merged.err().contains("summary.md is a symbolic link"), merged.err());
    }

    @Test
    void aPartThatLacksExecutionsDoesNotPass() throws IOException {
        Path part = onlyPart();
        String whole = Files.readString(part);
        Files.writeString(part, whole.replace("\"executions\":10,\"deliveries", "\"executions\":9,\"deliveries"));
        assertInconclusive("the results of shard 1/1 are missing or incomplete");
        Files.writeString(part, whole.substring(0, whole.indexOf("\"nanos\"")));
        assertRefused("result-1-of-1.json is corrupt");
    }

    @Test
    void aPartOfAnotherVersionIsRefusedInOneLine() throws IOException {
        Path part = onlyPart();
        Files.writeString(part, "{\"heddleResult\":99,\"outcome\":{}}");
        assertRefused(part + " has format version 99, but this release of Heddle reads versions 7 to "
                + StoredFormat.RESULT.version() + "; use the release that wrote it");
        assertEquals(1, merge().err().lines().count());
    }

    private void assertRefused(String message, String... options) {
        assertEnds(ExitCode.USAGE, message, merge(options));
    }

    private void assertInconclusive(String message) {
        assertEnds(ExitCode.INCONCLUSIVE, message, merge());
    }

    private static void assertEnds(int exit, String message, CliRun merged) {
        assertEquals(exit, merged.exit(), merged.toString());
        assertTrue(merged.err().contains(message), merged.err());
    }

    @Test
    void aShardCannotCountTwice() {
        onlyPart();
        onlyPart();
        assertRefused("shard 1/1 overlaps another");
    }

    @Test
    void aShardCannotAcceptFailuresThatTheMergeWouldNotSee() {
        assertTrue(run("shards", "fuzz", "toy", "--seed", "7", "--shard", "1/2", "--write-accepted").err()
                .contains("--shard and --write-accepted cannot be combined"));
    }

    @Test
    void aShardMinimizesAndExplainsItsOwnFailure() throws IOException {
        CliRun shard = greedyShard();

        assertEquals(1, (long) ((Map<?, ?>) shard.json().get("found")).get("execution") % 2);
        assertTrue(file("shards", "minimized.schedule").contains("violation: fair-share"));
        assertFalse(shard.explanation().isEmpty());
    }

    private CliRun greedyShard() {
        return run("shards", "fuzz", "toy", "--bug", ToyTargets.GREEDY, "--seed", "7", "--shard", "2/2", "--json");
    }

    @Test
    void loadsNoTarget() {
        CliRun shard = greedyShard();
        AtomicBoolean loaded = new AtomicBoolean();
        Catalog watched = new Catalog(Map.of("toy", () -> {
            loaded.set(true);
            return ToyTargets.supplier().get();
        }));

        CliRun merged = CliRun.with(watched, ToyMain.freshJvm(), "merge", directory.resolve("shards").toString(),
                "--out", directory.resolve("merged").toString(), "--json");

        assertFalse(loaded.get());
        assertEquals(ExitCode.VIOLATION, merged.exit(), merged.toString());
        assertEquals(shard.explanation(), merged.explanation());
    }

    @ParameterizedTest
    @ValueSource(strings = {"results/src/heddle/Attack.java", "dev.heddle.cases.Logins", "@pom.xml", "--classpath=.",
        "--join=localhost", "../../elsewhere"})
    void theTargetOfAResultIsOnlyALabel(String target) throws IOException {
        Path part = onlyPart();
        Files.writeString(part, Files.readString(part).replace("\"toy\"", "\"" + target + "\""));

        CliRun merged = merge();

        assertEquals(ExitCode.OK, merged.exit(), merged.toString());
        assertEquals(target, merged.json().get("target"));
        assertTrue(Path.of((String) merged.json().get("search")).normalize().startsWith(directory.resolve("merged")));
    }

    @Test
    void passingTestsDoNotHideAFailingScenario() throws IOException {
        greedyShard();
        savePassedTest(directory.resolve("shards"));

        CliRun merged = merge();

        assertEquals(ExitCode.VIOLATION, merged.exit(), merged.toString());
        assertEquals("1 of the 2 results above passed", merged.json().get("message"));
    }

    private static void savePassedTest(Path out) throws IOException {
        List<TestVerdict> tests = List.of(TestVerdict.notRun("A", "a", Status.PASSED, ""));
        ResultFile.write(RunResult.ofSuite(Verdict.PASS, Shard.WHOLE, new SuiteSummary(0, tests)), out);
    }

    @Test
    void aScenarioThatNeverRanIsNoPass() {
        onlyPart();
        run("shards", "fuzz", "missing", "--seed", "7", "--shard", "1/1");

        assertInconclusive("shard 1/1 of missing did not finish");
    }

    @Test
    void aScenarioMayHaveSearchesWithDifferentSettings() {
        for (String shard : List.of("1/2", "2/2")) {
            run("shards", "fuzz", "toy", "--seed", "7", "--executions", "10", "--shard", shard);
            run("shards", "fuzz", "toy", "--seed", "7", "--executions", "20", "--shard", shard);
        }

        assertEquals("2 of the 2 results above passed", merge().json().get("message"));
    }

    @Test
    void theEarliestFailureDecidesAsOnOneMachine() throws IOException {
        greedyShard();
        Path second = directory.resolve("shards/toy-greedy-45-7/result-2-of-2.json");
        Files.writeString(second.resolveSibling("result-1-of-2.json"), Files.readString(second)
                .replace("\"number\":2", "\"number\":1").replace("\"execution\":", "\"execution\":100")
                .replace("\"symptom\":{\"signature\":\"fair-share", "\"symptom\":{\"signature\":\"other")
                .replace("CONFIRMED", "UNSUPPORTED"));

        CliRun merged = merge();

        assertEquals(ExitCode.VIOLATION, merged.exit(), merged.toString());
        assertTrue(merged.err().contains("a later execution failed too"), merged.err());
        assertTrue(merged.err().contains("is in one directory with another shard"), merged.err());
    }

    @Test
    void thePageNamesAMissingShardAndEncodesItsLinks() throws IOException {
        greedyShard();
        Files.move(directory.resolve("shards/toy-greedy-45-7"), directory.resolve("shards/job #2"));

        merge();

        assertTrue(file("merged", "index.html").contains("shard 1/2 are missing"));
        assertTrue(file("merged", "index.html").contains("href=\"../../shards/job%20%232/report.html\""));
    }
}
