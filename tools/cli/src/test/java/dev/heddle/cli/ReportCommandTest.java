package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the files, output and exit codes of {@code heddle report} and {@code heddle export} on the toy target. */
class ReportCommandTest {
    private static final String HEAD = """
            heddle-schedule 1
            target: toy
            nodes: 3
            network: fifo
            seed: 7
            bugs: greedy-45
            timing: asynchronous
            """;
    private static final String GREETINGS = """

            boot n1
            boot n2
            command c1 -> n2 greet
            command c1 -> n2 greet
            deliver c1 -> n2 greet #1
            deliver c1 -> n2 greet #2
            """;

    @TempDir
    private Path directory;

    private Path schedule(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    private Path greedy() throws IOException {
        return schedule("greedy.schedule", HEAD + "violation: fair-share\n" + GREETINGS);
    }

    @Test
    void pageIsWrittenNextToTheSchedule() throws IOException {
        Path file = greedy();
        CliRun run = CliRun.toy("report", file.toString());
        assertEquals(ExitCode.OK, run.exit(), run.toString());
        Path page = directory.resolve("greedy.html");
        assertTrue(run.out().endsWith("report: " + page + "\n"), run.out());
        String html = Files.readString(page);
        assertTrue(html.contains("\"invariant\":\"fair-share\""), html);
        assertTrue(html.contains("\"name\":\"greedy\",\"difference\":null"), html);
        assertTrue(html.contains("greeted from 1 to 2"), html);
        assertTrue(html.contains("replay " + file), html);
    }

    @Test
    void jsonSaysWhereThePageIs() throws IOException {
        Path page = directory.resolve("page.html");
        Map<?, ?> json = CliRun.toy("report", greedy().toString(), "-o", page.toString(), "--json").json();
        assertEquals("violation", json.get("outcome"));
        assertEquals(0L, json.get("exit"));
        assertEquals(page.toString(), json.get("report"));
        assertEquals("fair-share", ((Map<?, ?>) json.get("violation")).get("invariant"));
    }

    @Test
    void unexpectedOutcomeIsShownAndReported() throws IOException {
        Path silent = schedule("silent.schedule",
                HEAD.replace("bugs: greedy-45\n", "") + "violation: fair-share\n" + GREETINGS);
        CliRun run = CliRun.toy("report", silent.toString());
        assertEquals(ExitCode.NOT_REPRODUCED, run.exit(), run.toString());
        assertTrue(Files.exists(directory.resolve("silent.html")));
    }

    @Test
    void divergingScheduleProducesNoPage() throws IOException {
        Path file = schedule("other.schedule",
                HEAD + GREETINGS.replace("deliver c1 -> n2 greet #2", "deliver c1 -> n1 greet #2"));
        CliRun run = CliRun.toy("report", file.toString(), "--json");
        assertEquals(ExitCode.DIVERGED, run.exit(), run.toString());
        assertNull(run.json().get("report"));
        assertEquals("diverged", run.json().get("outcome"));
        assertFalse(Files.exists(directory.resolve("other.html")));
        assertEquals(ExitCode.DIVERGED, CliRun.toy("export", file.toString()).exit());
    }

    @Test
    void badInputIsOneLine() throws IOException {
        String file = greedy().toString();
        for (Map.Entry<List<String>, String> bad : Map.of(
                List.of("report", directory.resolve("none.schedule").toString()), "cannot find file",
                List.of("report", file, "-o", directory + "/./greedy.schedule"),
                "--output would overwrite the schedule",
                List.of("report", file, "-o", ""), "--output is empty",
                List.of("report", schedule("empty.schedule", HEAD + "\n").toString()), "the schedule has no events",
                List.of("report", schedule("n9.schedule", HEAD + "\nboot n9\n").toString()),
                "n9.schedule:9: event 1: unknown node 'n9'",
                List.of("report", schedule("bug.schedule", HEAD.replace("-45", "") + GREETINGS).toString()),
                "bug.schedule: unknown bug 'greedy'")
                .entrySet()) {
            CliRun run = CliRun.toy(bad.getKey().toArray(String[]::new));
            assertEquals(ExitCode.USAGE, run.exit(), run.toString());
            assertTrue(run.err().contains(bad.getValue()), run.err());
            assertEquals(1, run.err().lines().count(), run.err());
        }
    }

    @Test
    void anExportGoesToStandardOutputOrAFile() throws IOException {
        String file = greedy().toString();
        CliRun printed = CliRun.toy("export", file);
        assertEquals(ExitCode.OK, printed.exit(), printed.toString());
        assertTrue(printed.out().startsWith("{\"heddleEvents\":1,"), printed.out());
        Path written = directory.resolve("toy.log");
        CliRun toFile = CliRun.toy("export", file, "-o", written.toString());
        assertEquals("", toFile.out());
        assertTrue(Files.readString(written).startsWith("{\"heddleEvents\":1,"));
        Map<?, ?> events = CliRun.toy("export", file, "--json").json();
        assertEquals("toy", events.get("target"));
        assertEquals(6, ((List<?>) events.get("steps")).size());
        assertEquals("error",
                CliRun.toy("export", directory.resolve("none").toString(), "--json").json().get("outcome"));
    }

    @Test
    void jsonIsOneObjectEvenWhereTheExportGoesToAFile() throws IOException {
        Path written = directory.resolve("events.json");
        CliRun run = CliRun.toy("export", greedy().toString(), "--json", "-o", written.toString());
        assertEquals(written.toString(), run.json().get("export"));
        assertEquals("toy", ((Map<?, ?>) CliRun.json(Files.readString(written))).get("target"));
    }
}
