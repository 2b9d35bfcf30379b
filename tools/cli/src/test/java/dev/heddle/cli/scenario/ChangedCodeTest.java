package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Schedules that were saved before their code changed. The tests change the schedules instead. */
@Tag("long")
class ChangedCodeTest {
    private static final String SLOW_START = """
            heddle-schedule 2
            target: dev.heddle.cases.EditedTill#slowStart
            nodes: 1
            network: fifo
            seed: 1
            timing: simulated
            violation: pays-nothing

            at 1s command c1 -> n1 POST /pay {"sum":0}
            at 2s end
            """;

    private static String found;
    /** The schedule before a field was renamed, another was added, and the racy line moved down. */
    private static String outdated;

    @TempDir
    private Path directory;

    @BeforeAll
    static void search(@TempDir Path out) throws IOException {
        CliRun run = CliRun.fuzzCase("EditedTill#racy", out, "--executions 300 --timing simulated");
        assertEquals(ExitCode.VIOLATION, run.exit(), run::toString);
        try (Stream<Path> files = Files.walk(out)) {
            found = Files.readString(files.filter(file -> file.endsWith("minimized.schedule")).findAny().orElseThrow());
        }
        outdated = Pattern.compile("(?<=EditedTill.java:)\\d+").matcher(found)
                .replaceAll(line -> String.valueOf(Integer.parseInt(line.group()) - 1))
                .replace("user=\"ann\", amount=", "sum=");
    }

    private static String fixed(String schedule) {
        return schedule.replace("\nseed:", "\ntarget-options: edit=fixed\nseed:");
    }

    private Path save(String schedule) throws IOException {
        return Files.writeString(directory.resolve("saved.schedule"), schedule);
    }

    private static CliRun replay(int exit, Path file, String option) {
        CliRun run = CliRun.withTestClasses("replay", option, file.toString());
        assertEquals(exit, run.exit(), run::toString);
        return run;
    }

    @Test
    void aPreemptionNamesItsMethodAndItsAccess() {
        assertTrue(found.contains(" in EditedTill$Till.add before write AtomicInteger\n"), found);
    }

    @Test
    void theBugIsStillFoundAndTheFixPasses() throws IOException {
        replay(ExitCode.VIOLATION, save(outdated), "--as-test");
        replay(ExitCode.VIOLATION, save(outdated), "--no-explanation");
        CliRun exact = replay(ExitCode.USAGE, save(outdated), "--exact");
        assertTrue(exact.err().contains("saved.schedule:12: "), exact::toString);

        CliRun run = replay(ExitCode.OK, save(fixed(outdated)), "--as-test");
        assertTrue(run.out().contains("no violation in 60 executions near it"), run::toString);
    }

    @Test
    void aPreemptionThatNamesOnlyALineIsFoundToo() throws IOException {
        replay(ExitCode.VIOLATION, save(outdated.replaceAll(" in EditedTill.*", "")), "--as-test");
    }

    @Test
    void aRewriteKeepsTheFailureTheCommentsAndTheEncoding() throws IOException {
        String commented = "\uFEFF" + (outdated + "# ticket 12\n").replace("\n", "\r\n");
        Path file = save(commented);

        replay(ExitCode.VIOLATION, file, "--rewrite");

        replay(ExitCode.VIOLATION, file, "--exact");
        String rewritten = Files.readString(file);
        assertTrue(rewritten.matches("(?s).*at 0\\.\\d+s end\r\n.*"), rewritten);
        assertEquals(linesWithoutOutdatedParts(commented), linesWithoutOutdatedParts(rewritten));
        replay(ExitCode.VIOLATION, file, "--rewrite");
        assertEquals(rewritten, Files.readString(file));
    }

    /** Also leaves out the end, because the preemption may now last longer. */
    private static List<String> linesWithoutOutdatedParts(String schedule) {
        return Stream.of(schedule.split("\r\n"))
                .map(line -> line.replaceAll("(Pay\\[|EditedTill.java:).*|at \\S+ end", ""))
                .toList();
    }

    @Test
    void aScheduleThatIsRewrittenAfterTheFixStillGuardsIt() throws IOException {
        Path file = save(fixed(outdated));

        replay(ExitCode.OK, file, "--rewrite");

        String rewritten = Files.readString(file);
        assertTrue(rewritten.contains("Pay[user=\"ann\", amount="), rewritten);
        replay(ExitCode.VIOLATION, save(rewritten.replace("target-options: edit=fixed\n", "")), "--as-test");
    }

    @Test
    void aCommandWithAValueThatNoFieldTakesMakesTheScheduleStale() throws IOException {
        String schedule = found.replace("amount=", "coupon=\"x\", amount=");
        Path file = save(schedule);

        CliRun run = replay(ExitCode.INCONCLUSIVE, file, "--rewrite");

        String words = run.out().replaceAll("\\s+", " ");
        assertTrue(words.contains("Pay has no field 'coupon'") && words.contains("saved.schedule:12"), run::toString);
        assertEquals(schedule, Files.readString(file));
    }

    @Test
    void aRequestWithAValueThatNoFieldTakesMakesTheScheduleStale() throws IOException {
        CliRun run = replay(ExitCode.INCONCLUSIVE, save(SLOW_START.replace(":0}", ":\"zero\"}")), "--as-test");

        String words = run.out().replaceAll("\\s+", " ");
        assertTrue(words.contains("have no field 'sum'") && words.contains("saved.schedule:9"), run::toString);
    }

    @Test
    void aScheduleIsRewrittenForRenamedMessages() throws IOException {
        String recorded = Files.readString(Path.of("../../raft-target/baselines/raft-66.schedule"));
        String renamed = recorded.replaceAll("(?m)^(deliver n\\d -> n\\d |fire n\\d )", "$1Old");
        Path file = save(renamed);

        replayBundled(ExitCode.VIOLATION, file, "--rewrite");

        replayBundled(ExitCode.VIOLATION, file, "--exact");
        replayBundled(ExitCode.OK, save(renamed.replace("bugs: raft-66\n", "")), "--as-test");
    }

    private static void replayBundled(int exit, Path file, String option) {
        CliRun run = CliRun.distribution("replay", option, file.toString());
        assertEquals(exit, run.exit(), run::toString);
    }

    @Test
    void aPassingRequestIsRewrittenAlthoughTheServerAcceptsItsOldFields() throws IOException {
        Path file = save(fixed(SLOW_START.replace("at 1s", "at 21s").replace("at 2s", "at 22s")));

        replay(ExitCode.OK, file, "--rewrite");

        assertTrue(Files.readString(file).contains("at 21s command c1 -> n1 POST /pay {\"amount\":0}\n"));
    }

    @Test
    void aRequestWaitsForASlowerStartAndGetsTodaysFields() throws IOException {
        replay(ExitCode.VIOLATION, save(SLOW_START), "--as-test");
        replay(ExitCode.OK, save(fixed(SLOW_START)), "--as-test");
    }
}
