package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.harness.support.file.OutputFiles;
import dev.heddle.runner.process.ExitCode;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junitpioneer.jupiter.SetSystemProperty;

public class TestCommandTest {
    /** The jars of JUnit 5, without its launcher. */
    public static final String JUNIT = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(jar -> jar.matches(".*(junit-jupiter|junit-platform-(engine|commons)|opentest4j)[^/]*\\.jar"))
            .collect(Collectors.joining(File.pathSeparator));

    @TempDir
    private Path out;

    private static CliRun heddle(String... arguments) {
        return CliRun.withTestClasses(
                Stream.concat(Stream.of(arguments), Stream.of("--classpath", JUNIT)).toArray(String[]::new));
    }

    private CliRun test(String... arguments) {
        return heddle(Stream.concat(Stream.of("test", "--out", out.toString()), Stream.of(arguments))
                .toArray(String[]::new));
    }

    @Test
    void aFlakyTestIsSavedReportedAndKept() throws IOException {
        CliRun run = test("OwnFutures", "--executions", "30", "--json");
        assertEquals(ExitCode.VIOLATION, run.exit(), run.err());
        Map<Object, Map<?, ?>> tests = new HashMap<>();
        ((List<?>) run.json().get("tests")).forEach(one -> tests.put(((Map<?, ?>) one).get("name"), (Map<?, ?>) one));
        assertEquals("passed", tests.get("dev.heddle.cases.OwnFutures#sound").get("outcome"));
        Map<?, ?> racy = tests.get("dev.heddle.cases.OwnFutures#racy");
        assertEquals("flaky", racy.get("outcome"));
        assertEquals(30L, racy.get("executions"));
        assertTrue(Files.readString(out.resolve("TEST-dev.heddle.cases.OwnFutures.xml")).contains("failures=\"1\""));
        assertTrue(Files.readString(out.resolve("index.html")).contains("OwnFutures/racy.html"));

        String schedule = (String) racy.get("schedule");
        assertEquals(ExitCode.VIOLATION, heddle("replay", schedule).exit());
        String page = Files.readString(out.resolve("index.html"));
        assertEquals(ExitCode.VIOLATION, test("--schedule", schedule, "--reports", out.toString()).exit());
        assertTrue(Files.readString(out.resolve("TEST-dev.heddle.cases.OwnFutures.xml")).contains("\"sound\""));
        assertEquals(page, Files.readString(out.resolve("index.html")));
        assertTrue(Files.exists(out.resolve("replay/index.html")));
        Files.copy(Path.of(schedule), Files.createDirectory(out.resolve("kept")).resolve("racy.schedule"));
        CliRun kept = test("OwnFutures", "--executions", "1", "--regressions", out.resolve("kept").toString());
        assertTrue(kept.out().startsWith("flaky: dev.heddle.cases.OwnFutures#racy fails in its saved"), kept.out());
    }

    @ParameterizedTest
    @CsvSource({"--tag=quick, 0", "--exclude-tag=docker, 0", "--name=ad*, 0", "--tag=unknown, 14"})
    void filtersSelectTests(String filter, int exit) {
        CliRun run = test("dev.heddle.cases.Tagged", "--executions", "1", filter);
        assertEquals(exit, run.exit(), run.toString());
    }

    @Test
    void aMissingDirectoryAmongOthersIsOnlyMentioned() {
        CliRun run = test("Tagged#adds", "--executions", "1", "--classpath", "target/web:target/test-classes");
        assertEquals(ExitCode.OK, run.exit(), run.toString());
        assertTrue(run.err().contains("ignoring target/web"), run.err());
    }

    @Test
    @SetSystemProperty(key = Watchdog.PROPERTY, value = "soon")
    void anInvalidLimitIsNoFailureOfATest() {
        CliRun run = test("OwnFutures", "--executions", "1");

        assertEquals(ExitCode.USAGE, run.exit(), run.toString());
    }

    @Test
    @SetSystemProperty(key = Watchdog.PROPERTY, value = "soon")
    void aRunThatDoesNotEndLeavesNoEarlierResult() throws IOException {
        for (String name : List.of("summary.md", "index.html", "result-1-of-1.json", "notes.md",
                "TEST-dev.heddle.cases.OwnFutures.xml")) {
            Files.writeString(out.resolve(name), OutputFiles.COMMENT);
        }

        test("OwnFutures");

        assertEquals(List.of("notes.md"), List.of(out.toFile().list()));
    }

    @ParameterizedTest
    @CsvSource({"--seed=1, 14", "--executions=1, 0", "--waive=interleaved, 0"})
    void aConcurrentTestOwesASecondSchedule(String option, int exit) {
        CliRun run = test("OwnFutures#racy", "--time", "1ms", option);

        assertEquals(exit, run.exit(), run.toString());
        assertEquals(exit != ExitCode.OK, run.out().contains("inconclusive: dev.heddle.cases.OwnFutures#racy"));
    }

    @Test
    void aMergeThatFailsLeavesNoEarlierSummary() throws IOException {
        Files.writeString(out.resolve("summary.md"), OutputFiles.COMMENT);

        assertEquals(ExitCode.USAGE, CliRun.distribution("merge", out.toString(), "--out", out.toString()).exit());
        assertEquals(List.of(), List.of(out.toFile().list()));
    }

    @Test
    void theFixedOrderPasses() {
        CliRun run = test("dev.heddle.cases.Own*Futures", "--executions", "1");
        assertEquals(ExitCode.OK, run.exit(), run.err());
        assertTrue(run.out().startsWith("2 tests, in the default schedule: 2 passed"), run.out());
    }

    @Test
    @Tag("long")
    void findsTheTestsOfAProjectThatDependsOnHeddle() {
        CliRun run = test("OwnFutures#sound", "--executions", "1", "--classpath", "../junit/target/classes");

        assertEquals(ExitCode.OK, run.exit(), run.toString());
    }

    @Test
    void aSelectionThatRunsNothingIsRefused() {
        Map.of("OwnFuturs", "did you mean", "OwnFutures#rasy", "cannot find test 'rasy'", "Nothing*", "no tests were")
                .forEach((name, message) -> {
                    CliRun run = test(name);
                    assertEquals(ExitCode.USAGE, run.exit(), name);
                    assertTrue(run.err().contains(message), run.err());
                });
    }

    @Test
    @Tag("long")
    void aPartWithOnlySkippedTestsPassesButTheWholeRunDoesNot() {
        List<CliRun> parts = Stream.of("1/2", "2/2")
                .map(shard -> test("dev.heddle.cases.OnlySkipped", "--executions", "1", "--shard", shard)).toList();
        parts.forEach(part -> assertEquals(ExitCode.OK, part.exit(), part.toString()));
        assertTrue(parts.toString().contains("1 skipped"), parts.toString());

        CliRun whole = CliRun.toy("merge", out.toString(), "--out", out.resolve("merged").toString());
        assertEquals(ExitCode.INCONCLUSIVE, whole.exit(), whole.toString());
        assertTrue(whole.err().contains("no test was checked"), whole.toString());
        assertEquals(ExitCode.INCONCLUSIVE, test("dev.heddle.cases.OnlySkipped", "--shard", "1/1").exit());
    }

    @Test
    @Tag("long")
    void aTestThatEndsTheJvmCannotBeAccepted() {
        CliRun run = test("SometimesExits", "--executions", "30", "--accept-unsupported");
        assertEquals(ExitCode.VIOLATION, run.exit(), run.toString());
        assertTrue(run.out().contains("called System.exit(0)"), run.toString());
    }

    @Test
    @Tag("long")
    void anUnsupportedTestFailsTheRunUnlessItIsAccepted() throws IOException {
        CliRun refused = test("PartlyUnsupported", "--executions", "1");
        assertEquals(ExitCode.UNSUPPORTED, refused.exit(), refused.toString());
        assertTrue(refused.err().contains("use --accept-unsupported"), refused.toString());
        assertTrue(Files.readString(out.resolve("summary.md")).contains("**not passed**: 1 test is unsupported"));
        assertEquals(ExitCode.OK,
                CliRun.toy("merge", out.toString(), "--out", out.toString(), "--accept-unsupported").exit());

        assertEquals(ExitCode.OK, test("PartlyUnsupported", "--executions", "1", "--accept-unsupported").exit());
        assertEquals(ExitCode.OK, CliRun.toy("merge", out.toString(), "--out", out.toString()).exit());
        assertEquals(ExitCode.INCONCLUSIVE,
                test("PartlyUnsupported#startsAProgram", "--executions", "1", "--accept-unsupported").exit());
    }

    @Test
    void aClassThatCannotBeLoadedFails() throws IOException {
        Path classes = Files.createDirectories(out.resolve("classes"));
        Files.write(classes.resolve("Broken.class"), "org/junit/".getBytes(StandardCharsets.UTF_8));
        CliRun run = test("--classpath", classes.toString(), "--scan", classes.toString());
        assertEquals(ExitCode.VIOLATION, run.exit(), run.toString());
        assertTrue(run.out().contains("failed: Broken#(fixture) cannot be run: "), run.out());
    }
}
