package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junitpioneer.jupiter.SetSystemProperty;

/** A search that keeps going reports each bug once, and can be resumed. */
@Tag("long")
class LongSearchTest {
    @TempDir
    private Path directory;

    private CliRun resume(String name, String scenario, String options) {
        List<String> arguments = new ArrayList<>(List.of("fuzz", "dev.heddle.cases." + scenario, "--resume",
                directory.resolve(name).toString(), "--no-minimize"));
        arguments.addAll(List.of(options.split(" ")));
        return CliRun.withTestClasses(arguments.toArray(String[]::new));
    }

    private static List<Map<?, ?>> rows(CliRun run) {
        return ((List<?>) run.json().get("distinct")).stream().<Map<?, ?>>map(Map.class::cast).toList();
    }

    private static List<String> counts(CliRun run) {
        return rows(run).stream().map(row -> row.get("violation") + " " + row.get("count")).toList();
    }

    @Test
    void aViolationBehindAnExceptionHasItsOwnRowAndReplays() {
        CliRun run = CliRun.fuzzCase("HiddenMistake", directory, "--keep-going --executions 5 --json");

        Map<?, ?> hidden = rows(run).stream().filter(row -> row.get("violation").equals("never-ten")).findFirst()
                .orElseThrow(() -> new AssertionError(run));
        assertEquals(2, rows(run).size());
        assertTrue(hidden.get("needs").toString().contains("seen only after no-uncaught-exception"), run::toString);
        String schedule = ((List<?>) hidden.get("schedules")).get(0).toString();
        CliRun replay = CliRun.withTestClasses("replay", schedule);
        assertEquals(ExitCode.VIOLATION, replay.exit(), replay::toString);
        assertTrue(CliRun.withTestClasses("debug", schedule).out().contains("never-ten"));
        assertTrue(replay.out().contains("violated as recorded, never-ten"), replay::toString);
    }

    @Test
    @SetSystemProperty(key = Watchdog.PROPERTY, value = "1s")
    void aHangBehindAnExceptionDoesNotHideIt() {
        CliRun run = CliRun.fuzzCase("HangAfterMistake", directory, "--keep-going --no-minimize --executions 3");

        assertEquals(ExitCode.VIOLATION, run.exit(), run::toString);
        assertFalse(run.out().contains("a handler has been running"), run::toString);
        assertTrue(run.out().contains("3 executions in"), run::toString);
    }

    @Test
    void aResumedSearchKeepsTheSchedulesThatItReplaces() throws IOException {
        resume("night", "TwoMistakes#both", "--keep-going --executions 25 --seed 7");
        String first = Files.readString(directory.resolve("night/found.schedule"));

        resume("night", "TwoMistakes#both", "--keep-going --executions 30");

        assertEquals(first, Files.readString(directory.resolve("night/earlier/found.schedule")));
    }

    @Test
    void aResumedSearchHasTheResultOfAnUninterruptedOne() {
        CliRun whole = resume("whole", "TwoMistakes#both", "--keep-going --json --executions 60 --seed 7");
        resume("parts", "TwoMistakes#both", "--keep-going --executions 25 --seed 7");

        CliRun resumed = resume("parts", "TwoMistakes#both", "--keep-going --json --executions 60");

        assertEquals(2, rows(whole).size(), whole::toString);
        assertEquals(counts(whole), counts(resumed));
        for (String key : List.of("seed", "executions", "deliveries", "signatures")) {
            assertEquals(whole.json().get(key), resumed.json().get(key), key);
        }
    }

    @Test
    void aResumedSweepRunsEachTrialOnce() {
        CliRun whole = resume("whole", "BusyStart", "--json --executions 12 --seed 1");
        resume("parts", "BusyStart", "--executions 3 --seed 1");

        CliRun resumed = resume("parts", "BusyStart", "--json --executions 12");

        for (String key : List.of("exit", "executions", "deliveries", "sweep", "obligations")) {
            assertEquals(whole.json().get(key), resumed.json().get(key), key);
        }
    }

    @Test
    void resumedShardsMergeIntoTheRowsOfOneSearch() {
        CliRun whole = resume("whole", "TwoMistakes#both", "--keep-going --json --executions 60 --seed 7");
        for (String shard : List.of("1", "2")) {
            String options = "--keep-going --seed 7 --shard " + shard + "/2 --executions ";
            resume(shard, "TwoMistakes#both", options + 20);
            resume(shard, "TwoMistakes#both", options + 60);
        }

        CliRun merged = CliRun.distribution("merge", directory.resolve("1").toString(),
                directory.resolve("2").toString(), "--json", "--out", directory.resolve("merged").toString());

        assertEquals(ExitCode.VIOLATION, merged.exit(), merged::toString);
        assertEquals(counts(whole), counts(merged), merged::toString);
    }

    @Test
    void refusesToResumeWithOtherSettings() {
        resume("night", "TwoMistakes#both", "--keep-going --executions 3");

        CliRun run = resume("night", "TwoMistakes#both", "--keep-going --executions 6 --commands 2");

        assertEquals(ExitCode.USAGE, run.exit());
        assertTrue(run.err().replaceAll("\\s+", " ").contains("--commands was not set, and is now '2'"), run::toString);
        assertTrue(Files.exists(directory.resolve("night/summary.json")), "the earlier result is kept");
    }

    @Test
    void refusesACorruptCheckpoint() throws IOException {
        resume("night", "TwoMistakes#both", "--keep-going --executions 3");
        Files.writeString(directory.resolve("night/checkpoint/search.json"), "{");

        CliRun run = resume("night", "TwoMistakes#both", "--keep-going --executions 6");

        assertEquals(ExitCode.USAGE, run.exit());
        assertTrue(run.err().contains("corrupt"), run::toString);
    }

    @Test
    void theLastPageDoesNotReloadItself() throws IOException {
        resume("night", "TwoMistakes#both", "--keep-going --executions 60 --seed 7");

        String page = Files.readString(directory.resolve("night/index.html"));

        assertTrue(page.contains("<h1>2 distinct failures</h1>") && page.contains(" in 60 executions</td>"), page);
        assertFalse(page.contains("refresh"));
    }
}
