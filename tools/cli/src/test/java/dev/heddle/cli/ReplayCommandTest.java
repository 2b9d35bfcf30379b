package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junitpioneer.jupiter.SetSystemProperty;

/** {@code heddle replay} on saved schedules of the toy. */
class ReplayCommandTest {
    private static final String VIOLATING = String.join("\n",
            "heddle-schedule 1",
            "target: toy",
            "nodes: 3",
            "network: fifo",
            "seed: 1",
            "bugs: greedy-45",
            "timing: asynchronous",
            "violation: fair-share",
            "",
            "# n1 is greeted twice",
            "boot n1",
            "boot n2",
            "boot n3",
            "deliver n2 -> n1 hello #1",
            "deliver n3 -> n1 hello #1",
            "");

    @TempDir
    private Path directory;

    private Path violating;

    @BeforeEach
    void write() throws IOException {
        violating = file("violating.schedule", VIOLATING);
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    private static CliRun replay(Object... arguments) {
        List<String> all = new java.util.ArrayList<>(List.of("replay"));
        List.of(arguments).forEach(a -> all.add(a.toString()));
        return CliRun.toy(all.toArray(String[]::new));
    }

    @Test
    void theExplanationIsToldUnlessItIsTurnedOff() {
        String explanation = String.join("\n", replay(violating, "--json").explanation().stream().skip(1).toList());
        assertTrue(explanation.contains("greeted from 1 to 2"), explanation);
        assertTrue(replay(violating).out().contains(explanation));
        assertEquals(List.of(), replay(violating, "--json", "--no-explanation").explanation());
    }

    @Test
    void theRecordedViolationOccurs() {
        CliRun run = replay(violating, "--no-explanation");
        assertEquals(ExitCode.VIOLATION, run.exit());
        assertEquals(violating + ": violated as recorded, fair-share: n1 has 2 greetings and n2 none \u2026"
                + " (5 steps)\n", run.out());
    }

    @Test
    void violationOccursOnEveryReplay() {
        Map<?, ?> json = replay(violating, "--times", "100", "--json").json();
        assertEquals("violation", json.get("outcome"));
        assertEquals(10L, json.get("exit"));
    }

    @Test
    void aHandEditedScheduleReplays() throws IOException {
        Path edited = file("edited.schedule", VIOLATING
                .replace("deliver n2 -> n1 hello #1\ndeliver n3 -> n1 hello #1\n",
                        "deliver n3 -> n2 hello #1\ndeliver n1 -> n2 hello #1\n"));
        assertTrue(replay(edited).out().contains("n2 has 2 greetings and n1 none"));
    }

    @Test
    void violationDoesNotOccurWithoutTheBug() {
        CliRun run = replay(violating, "--bug", "none", "--json");
        assertEquals(ExitCode.NOT_REPRODUCED, run.exit());
        assertEquals("not-reproduced", run.json().get("outcome"));
    }

    @Test
    void anotherViolationIsNotTheRecordedOne() throws IOException {
        Path other = file("other.schedule", VIOLATING.replace("violation: fair-share", "violation: sane"));
        CliRun run = replay(other);
        assertEquals(ExitCode.NOT_REPRODUCED, run.exit());
        assertTrue(run.out().contains("a violation other than the recorded one (sane)"), run.out());
    }

    @Test
    void anyViolationCountsIfNoneIsRecorded() throws IOException {
        Path open = file("open.schedule", VIOLATING.replace("violation: fair-share\n", ""));
        assertEquals(ExitCode.VIOLATION, replay(open).exit());
        assertEquals(ExitCode.OK, replay(open, "--bug", "none").exit());
    }

    @Test
    void divergenceListsTheEventPendingActionsAndSuspects() throws IOException {
        Path diverging = file("diverging.schedule", VIOLATING.replace("n3 -> n1 hello #1", "n3 -> n1 bye #1"));
        CliRun run = replay(diverging);
        assertEquals(ExitCode.DIVERGED, run.exit());
        assertTrue(run.out().contains("diverged at event 5 (" + diverging + ":15)"), run.out());
        assertTrue(run.out().contains("expected: deliver n3 -> n1 bye #1"), run.out());
        assertTrue(run.out().contains("    deliver n3 -> n1 hello #1"), run.out());
        assertTrue(run.out().matches("(?s).*changed the code.*was edited.*undo the edit.*--lenient.*possible causes.*"),
                run.out());
        Map<?, ?> verdict = (Map<?, ?>) ((List<?>) replay(diverging, "--json").json().get("schedules")).get(0);
        Map<?, ?> divergence = (Map<?, ?>) verdict.get("divergence");
        assertEquals(5L, divergence.get("event"));
        assertEquals(15L, divergence.get("line"));
    }

    @Test
    void divergenceSuggestsTheClosestEvent() throws IOException {
        Path misspelt = file("misspelt.schedule", VIOLATING.replace("n3 -> n1 hello #1", "n3 -> n1 helo #1"));
        CliRun run = replay(misspelt);
        assertTrue(run.out().contains("  did you mean: deliver n3 -> n1 hello #1\n"), run.out());
        assertTrue(run.out().contains("  not possible: n3 has sent no such message to n1 so far\n"), run.out());
        Path ofAStranger = file("stranger.schedule", VIOLATING.replace("n3 -> n1 hello", "m3 -> n1 hello"));
        assertTrue(replay(ofAStranger).out().contains("  did you mean: deliver n3 -> n1 hello #1\n"), run.out());
    }

    @Test
    void aDivergenceSaysHowMuchItLeavesOut() throws IOException {
        String boots = "boot n1\nboot n2\nboot n3\nboot n4\nboot n5\n";
        Path many = file("many.schedule", VIOLATING.replace("nodes: 3", "nodes: 5")
                .replaceFirst("(?s)boot n1.*", boots + "deliver n2 -> n1 " + "long ".repeat(100) + "#1\n"));
        CliRun run = replay(many);
        assertEquals(ExitCode.DIVERGED, run.exit(), run.toString());
        assertTrue(run.out().contains("    \u2026 8 more\n"), run.out());
        assertTrue(run.out().contains(" more characters)\n"), run.out());
        assertTrue(run.out().lines().allMatch(line -> line.length() < 300), run.out());
    }

    @Test
    void lenientReplaySkipsMissingEvents() throws IOException {
        Path longer = file("longer.schedule", VIOLATING.replace("boot n1", "boot n1\ndeliver n3 -> n2 bye #1"));
        CliRun run = replay(longer, "--lenient");
        assertEquals(ExitCode.VIOLATION, run.exit());
        assertTrue(run.out().contains(", 1 skipped)"), run.out());
        assertTrue(run.out().contains("  skipped " + longer + ":12: deliver n3 -> n2 bye #1\n"), run.out());
        Map<?, ?> json = (Map<?, ?>) ((List<?>) replay(longer, "--lenient", "--json").json().get("schedules")).get(0);
        assertEquals(List.of(Map.of("event", 2L, "line", 12L, "text", "deliver n3 -> n2 bye #1")),
                json.get("skippedEvents"));
        assertEquals(1L, json.get("skipped"));
    }

    @Test
    void skippedEventsArePartlyListedAndFullyCounted() throws IOException {
        Path longer = file("longer.schedule",
                VIOLATING.replace("boot n1", "boot n1\n" + "deliver n3 -> n2 bye #1\n".repeat(20).stripTrailing()));
        CliRun run = replay(longer, "--lenient", "--no-explanation");
        assertTrue(run.out().contains(", 20 skipped)"), run.out());
        assertTrue(run.out().endsWith("  \u2026 8 more; --json lists them all\n"), run.out());
        assertEquals(14, run.out().lines().count(), run.out());
    }

    @Test
    void severalSchedulesHaveTheExitCodeOfTheWorst() throws IOException {
        Path diverging = file("diverging.schedule", VIOLATING.replace("n3 -> n1 hello #1", "n3 -> n1 bye #1"));
        assertEquals(ExitCode.DIVERGED, replay(violating, diverging).exit());
        CliRun run = replay(violating, diverging, directory.resolve("absent.schedule"), "--json");
        assertEquals(ExitCode.USAGE, run.exit());
        assertEquals(3, ((List<?>) run.json().get("schedules")).size());
        assertEquals("error", run.json().get("outcome"));
    }

    @Test
    void theTraceBeginsWithTheHeaderAndIsAlwaysTheSame() throws IOException {
        Path one = directory.resolve("one.trace");
        Path two = directory.resolve("two.trace");
        replay(violating, "--trace", one);
        replay(violating, "--trace", two);
        String trace = Files.readString(one);
        assertTrue(trace.startsWith("heddle-schedule 1\ntarget: toy\n"), trace);
        assertTrue(trace.contains("\n\n# fair-share violated by "), trace);
        assertTrue(trace.contains("greeted from 1 to 2"), trace);
        assertTrue(trace.contains("\nboot n1\n  n1 up: true\n"), trace);
        assertTrue(trace.endsWith("deliver n3 -> n1 hello #1\n  n1 greeted: 1 -> 2\n"), trace);
        assertEquals(trace, Files.readString(two));
    }

    @Test
    void traceIsWrittenIfTheScenarioFails() throws IOException {
        Path failing = file("failing.schedule", VIOLATING.replace("greedy-45", ToyTargets.SENSELESS));
        Path trace = directory.resolve("failing.trace");
        assertEquals(ExitCode.USAGE, replay(failing, "--trace", trace).exit());
        String text = Files.readString(trace);
        assertTrue(text.contains("# The execution ends with an error: the property sane threw "), text);
        assertTrue(text.contains("\nboot n2\n"), text);
    }

    @Test
    void traceCanBeWrittenToASymlinkOrDevice() throws IOException {
        Path file = file("target.trace", "");
        Path link = Files.createSymbolicLink(directory.resolve("link.trace"), file);
        replay(violating, "--trace", link);
        assertTrue(Files.isSymbolicLink(link));
        String trace = Files.readString(file);
        assertTrue(trace.startsWith("heddle-schedule 1\n"), trace);
        // The verdict does not wait for the trace, which includes the explanation.
        assertTrue(replay(violating, "--trace", "/dev/stdout").out().split("\n", 2)[1].startsWith(trace));
    }

    @Test
    void errorInOneScheduleDoesNotAffectOthers() throws IOException {
        Path exhausting = file("exhausting.schedule", VIOLATING.replace("bugs: greedy-45", "bugs: exhausting"));
        CliRun run = replay(exhausting, violating, "--times", "200", "--json");
        List<?> schedules = (List<?>) run.json().get("schedules");
        String message = (String) ((Map<?, ?>) schedules.get(0)).get("message");
        assertEquals(ExitCode.INTERNAL, run.exit());
        assertEquals("violation", ((Map<?, ?>) schedules.get(1)).get("outcome"));
        assertTrue(message.contains("no memory today"), message);
        Files.delete(Path.of(message.replaceFirst("(?s).*the stack trace in (\\S+) and.*", "$1")));
    }

    @Test
    void uncontrolledBehaviorIsRejected() {
        CliRun run = replay(violating, "--bug", ToyTargets.BLOCKING);
        assertEquals(ExitCode.UNSUPPORTED, run.exit());
        assertTrue(run.out().contains("waited for a lock"), run.out());
        assertTrue(run.out().contains("  at dev.heddle.cli.ToyTargets"), run.out());
    }

    @Test
    @SetSystemProperty(key = Watchdog.PROPERTY, value = "1s")
    @Tag("long")
    void aHandlerThatHangsIsRejectedAndItsThreadLeftBehind() {
        CliRun run = replay(violating, "--bug", ToyTargets.HANGING);
        assertEquals(ExitCode.UNSUPPORTED, run.exit());
        assertTrue(run.out().contains("a handler has been running for "), run.out());
        assertTrue(run.out().contains("LockSupport.park"), run.out());
    }

    @Test
    void malformedSchedulesAreRefusedWithFileAndLine() throws IOException {
        Map<String, String> bad = new java.util.LinkedHashMap<>();
        List<String> cases = List.of(
                "", ":1: the file is empty",
                "heddle-schedule 3\n", ":1: 'heddle-schedule 3' was written by another version",
                VIOLATING.substring(0, VIOLATING.length() - 3), ":15: the last line has no line break",
                VIOLATING.replace("nodes: 3", "nodes: many"), ":3: 'nodes: many' is not",
                VIOLATING.replace("deliver n2", "devour n2"), ":14: unknown event 'devour'",
                VIOLATING.replace("hello", "hel\0lo"), ":14: unexpected NUL byte",
                VIOLATING.replace("hello", "h".repeat(1 << 20)), ":14: the line is longer",
                VIOLATING.replace("boot n3", "boot n7"), ":13: event 3: unknown node 'n7'",
                VIOLATING.replace("bugs: greedy-45", "bugs: greedy-54"), "did you mean greedy-45?",
                VIOLATING.replace("target: toy", "target: com.example.Mine"), "specify its location with --classpath");
        for (int i = 0; i < cases.size(); i += 2) {
            bad.put(cases.get(i), cases.get(i + 1));
        }
        for (Map.Entry<String, String> entry : bad.entrySet()) {
            Path file = file("bad.schedule", entry.getKey());
            CliRun run = replay(file, "--json");
            assertEquals(ExitCode.USAGE, run.exit(), run.toString());
            assertTrue(run.err().startsWith("heddle: " + file), run.err());
            assertTrue(run.err().contains(entry.getValue()), run.err());
            assertEquals(1, run.err().lines().count(), run.err());
            assertEquals("error", run.json().get("outcome"));
        }
    }

    @Test
    void aMistakeIsReportedAlikeInARegressionSchedule() throws IOException {
        Path misspelt = file("misspelt.schedule", VIOLATING.replace("boot n3", "boot n7"));
        for (Object schedule : List.of(misspelt, directory.resolve("absent.schedule"), "no\0path")) {
            CliRun asTest = replay(schedule, "--as-test", "--json");
            assertEquals(ExitCode.USAGE, asTest.exit(), asTest.toString());
            assertEquals(replay(schedule, "--json").json().get("message"), asTest.json().get("message"));
        }
    }

    @Test
    void aClassPathIsRefusedWhereItHasNoEffect() {
        for (String command : List.of("replay", "minimize", "report", "audit", "debug")) {
            CliRun run = CliRun.toy(command, violating.toString(), "--classpath", "target/classes");
            assertEquals(ExitCode.USAGE, run.exit(), run.toString());
            assertTrue(run.err().endsWith("the target 'toy' is bundled, so --classpath has no effect: remove it,"
                    + " or specify your own scenario class\n"), run.err());
        }
    }

    @Test
    void aTraceThatCannotBeWrittenIsBadInput() {
        CliRun run = replay(violating, "--trace", directory.resolve("no/such/directory/x.trace"));
        assertEquals(ExitCode.USAGE, run.exit());
        assertTrue(run.err().contains("x.trace' cannot be written (no such directory: "), run.err());
        assertFalse(run.err().contains("internal"), run.err());
    }
}
