package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The schedules of existing tests, replayed on code that has changed since they were saved. */
@Tag("long")
class ChangedTestsTest {
    private static final String CASES = "dev.heddle.cases.EditedFlakes$";
    private static final String RACE = "losesAnUpdate";

    @TempDir
    private static Path found;

    @TempDir
    private Path directory;

    @BeforeAll
    static void search() {
        heddle(ExitCode.VIOLATION, "test", CASES + "Before", "--executions", "100", "--jobs", "1",
                "--out", found.toString());
    }

    private static CliRun heddle(int exit, String... arguments) {
        CliRun run = CliRun.withTestClasses(Stream
                .concat(Stream.of(arguments), Stream.of("--classpath", TestCommandTest.JUNIT)).toArray(String[]::new));
        assertEquals(exit, run.exit(), run::toString);
        return run;
    }

    private CliRun test(int exit, String... arguments) {
        Stream<String> command = Stream.of("test", "--jobs", "1", "--out", directory.resolve("out").toString());
        return heddle(exit, Stream.concat(command, Stream.of(arguments)).toArray(String[]::new));
    }

    /** Returns the schedule that the search has saved for a test, with another version of its class as the target. */
    private static String schedule(String test, String version) throws IOException {
        try (Stream<Path> files = Files.walk(found)) {
            Path saved = files.filter(file -> file.getFileName().toString().matches(test + ".*\\.schedule"))
                    .sorted().findFirst().orElseThrow();
            return Files.readString(saved).replace(CASES + "Before", CASES + version);
        }
    }

    private Path keep(String schedule) throws IOException {
        return Files.writeString(Files.createDirectories(directory.resolve("kept")).resolve("a.schedule"), schedule);
    }

    @Test
    void aPreemptionNamesItsMethodAndItsAccess() throws IOException {
        String saved = schedule(RACE, "Before");

        assertTrue(saved.contains(" in EditedFlakes$Before.add before write sum\n"), saved);
    }

    @ParameterizedTest
    @ValueSource(strings = {RACE, "sleepsTooBriefly", "missesItsSignal"})
    void theBugIsStillFoundAndTheFixPasses(String test) throws IOException {
        String withBug = keep(schedule(test, "After")).toString();
        test(ExitCode.VIOLATION, "--schedule", withBug);
        heddle(ExitCode.VIOLATION, "replay", "--no-explanation", withBug);

        String withFix = keep(schedule(test, "Fixed")).toString();
        test(ExitCode.OK, "--schedule", withFix);
        heddle(ExitCode.OK, "replay", "--as-test", withFix);
    }

    @Test
    void theBugIsFoundIfItNowShowsInAnotherWay() throws IOException {
        CliRun run = test(ExitCode.VIOLATION, "--schedule", keep(schedule(RACE, "Reported")).toString());

        assertTrue(run.out().contains("on another thread"), run::toString);
    }

    @Test
    void aStaleScheduleIsReportedBesideAKnownFailure() throws IOException {
        String target = CASES + "After#" + RACE;
        String kept = keep(schedule(RACE, "After").replace("preempt test/", "preempt other/")).getParent().toString();
        String accepted = directory.resolve("accepted.txt").toString();
        String none = Files.createDirectory(directory.resolve("none")).toString();
        test(ExitCode.OK, target, "--executions", "100", "--regressions", none, "--accept", accepted,
                "--write-accepted");

        CliRun run = test(ExitCode.INCONCLUSIVE, target, "--executions", "5", "--regressions", kept, "--accept",
                accepted);

        assertTrue(run.out().contains("has a stale schedule"), run::toString);
    }

    @Test
    void aPreemptionThatNamesOnlyALineIsFoundToo() throws IOException {
        Path file = keep(schedule(RACE, "After").replaceAll(" in EditedFlakes.*", ""));

        test(ExitCode.VIOLATION, "--schedule", file.toString());
    }

    @Test
    void preemptionsThatNameOnlyLinesAreFoundAfterTheirThreadsAndLinesHaveAllChanged() throws IOException {
        String schedule = """
                heddle-schedule 2
                target: test:%sLateThreads#givesUp
                nodes: 1
                network: fifo
                seed: 1
                timing: simulated
                violation: test-passes AssertionFailedError@EditedFlakes.java:41

                at 0s preempt test/Thread-0 at EditedFlakes.java:31
                at 0s preempt test/Thread-1 at EditedFlakes.java:38 #2
                at 0s preempt test/Thread-0 at EditedFlakes.java:31 #2
                at 0s preempt test/Thread-1 at EditedFlakes.java:38 #3
                at 0s preempt test/Thread-0 at EditedFlakes.java:31 #3
                at 0s preempt test/Thread-1 at EditedFlakes.java:38 #4
                at 0s preempt test/Thread-0 at EditedFlakes.java:31 #4
                at 0s preempt test/Thread-1 at EditedFlakes.java:38 #5
                at 0s preempt test/Thread-0 at EditedFlakes.java:31 #5
                at 1000000s end
                """.formatted(CASES);

        test(ExitCode.VIOLATION, "--schedule", keep(schedule).toString());
    }

    @Test
    void aRewriteOfTheRegressionSchedulesKeepsTheFailureAndTheComments() throws IOException {
        String outdated = schedule(RACE, "After") + "# ticket 12\n";
        Path file = keep(outdated);
        String kept = directory.resolve("kept").toString();

        CliRun run = test(ExitCode.VIOLATION, CASES + "After#" + RACE, "--executions", "1", "--regressions", kept);
        assertTrue(run.err().contains("an execution near it does"), run::toString);
        assertEquals(outdated, Files.readString(file));

        test(ExitCode.VIOLATION, CASES + "After#" + RACE, "--executions", "1", "--regressions", kept, "--rewrite");
        String rewritten = Files.readString(file);
        assertTrue(rewritten.contains(" in EditedFlakes$After.increment before write total\n"), rewritten);
        assertEquals(withoutDeviations(outdated), withoutDeviations(rewritten));
        heddle(ExitCode.VIOLATION, "replay", "--exact", "--no-explanation", file.toString());
    }

    private static String withoutDeviations(String schedule) {
        return schedule.replaceAll("(at 0s|origin:) .*\n", "");
    }

    @Test
    void aRewriteAfterTheFixStillGuardsAgainstTheBug() throws IOException {
        Path file = keep(schedule(RACE, "After"));
        heddle(ExitCode.VIOLATION, "test", "--schedule", file.toString(), "--rewrite", "--out", directory.toString());
        String current = Files.readString(file).replace(CASES + "After", CASES + "Fixed");
        String moved = current.replaceAll("(?<= at EditedFlakes.java:)\\d+(?=.* in )", "1");
        assertNotEquals(current, moved);

        test(ExitCode.OK, "--schedule", keep(moved).toString(), "--rewrite");

        assertEquals(current, Files.readString(file));
    }

    @Test
    void aScheduleThatCannotApplyNamesItsLine() throws IOException {
        String schedule = schedule(RACE, "Fixed").replace("preempt test/", "preempt other/");
        long line = schedule.lines().takeWhile(text -> !text.contains("preempt other/")).count() + 1;
        String file = keep(schedule).toString();

        CliRun run = test(ExitCode.INCONCLUSIVE, "--schedule", file);

        assertTrue(run.out().contains("a.schedule:" + line + "); correct that line"), run::toString);
        test(ExitCode.OK, "--schedule", file, "--waive", "replayed:a.schedule");
    }

    @Test
    void theScheduleOfARenamedTestDoesNotPass() throws IOException {
        Path file = keep(schedule(RACE, "After").replace("#" + RACE, "#renamed"));

        CliRun run = heddle(ExitCode.USAGE, "replay", "--as-test", file.toString());

        assertTrue(run.toString().contains("correct the schedule's target"), run::toString);
    }
}
