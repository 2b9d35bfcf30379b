package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.schedule.ScheduleOrigin;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.FreshJvm;
import dev.heddle.runner.schedule.ScheduleFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the results, output, files and exit codes of {@code heddle minimize} on the toy target. */
class MinimizeCommandTest {
    private static final String HEAD = """
            heddle-schedule 1
            target: toy
            nodes: 4
            network: fifo
            seed: 7
            bugs: greedy-45
            timing: asynchronous
            """;
    private static final String TWO_GREETINGS = """

            boot n1
            boot n2
            boot n3
            boot n4
            command c1 -> n3 greet
            deliver c1 -> n3 greet #1
            command c1 -> n2 greet
            command c1 -> n3 greet
            command c1 -> n4 greet
            deliver c1 -> n3 greet #2
            deliver c1 -> n4 greet #1
            """;

    @TempDir
    private Path out;

    private Path saved(String text) throws IOException {
        return Files.writeString(out.resolve("given.schedule"), text);
    }

    private CliRun minimize(Path file, String... more) {
        List<String> arguments = new ArrayList<>(List.of("minimize", file.toString(), "--out", out.toString()));
        arguments.addAll(List.of(more));
        return CliRun.toy(arguments.toArray(String[]::new));
    }

    private String result(String run) throws IOException {
        return Files.readString(out.resolve(run).resolve("minimized.schedule"));
    }

    @Test
    void removesUnnecessaryEvents() throws IOException {
        CliRun run = minimize(saved(HEAD + "violation: fair-share\n" + TWO_GREETINGS));

        assertEquals(ExitCode.VIOLATION, run.exit(), run.toString());
        String minimized = result("toy-greedy-45-7");
        assertTrue(minimized.contains("nodes: 2\n"), minimized);
        assertTrue(minimized.contains("violation: fair-share\n"), minimized);
        assertFalse(minimized.contains("n3"), minimized);
        assertTrue(run.out().contains("1-minimal, reproduced in a fresh JVM"), run.out());
        assertTrue(run.out().contains("2 of 4 nodes"), run.out());
        assertTrue(run.out().endsWith("replay " + out.resolve("toy-greedy-45-7/minimized.schedule") + "\n"), run.out());
        String trace = Files.readString(out.resolve("toy-greedy-45-7/minimized.trace"));
        assertTrue(trace.contains("greeted: 1 -> 2"), trace);
        assertTrue(trace.contains("greeted from 1 to 2"), trace);
        assertEquals(List.of(), trace.lines().filter(line -> line.endsWith(" ")).toList(), "nothing follows on a line");
        assertTrue(trace.contains("# fair-share violated by "), trace);
        Path page = out.resolve("toy-greedy-45-7/report.html");
        assertTrue(run.out().contains("report: " + page + "\n"), run.out());
        assertTrue(Files.readString(page).contains("\"name\":\"minimized\""), "the minimized schedule is shown");
    }

    @Test
    void onlyTheNodesThatTheTargetHasCanBeRemoved() throws IOException {
        CliRun run = minimize(saved(HEAD + "target-options: fixed\n" + """

                boot n1
                boot n2
                command c1 -> n1 greet
                deliver c1 -> n1 greet #1
                command c1 -> n1 greet
                deliver c1 -> n1 greet #2
                """));
        assertEquals(ExitCode.VIOLATION, run.exit(), run.toString());
        assertFalse(run.out().contains("of 4 nodes"), run.out());
    }

    @Test
    void aFileThatIsNoScheduleIsBadInput() throws IOException {
        CliRun run = minimize(saved(HEAD + "\nbootn1\n"));

        assertEquals(ExitCode.USAGE, run.exit(), run.toString());
        assertTrue(run.err().contains("given.schedule:9: unknown event 'bootn1'"), run.err());
    }

    @Test
    void jsonIsOneObject() throws IOException {
        Path file = saved(HEAD + TWO_GREETINGS);
        Map<?, ?> json = minimize(file, "--json").json();
        Map<?, ?> minimized = (Map<?, ?>) json.get("minimized");
        assertAll(
                () -> assertEquals("violation", json.get("outcome")),
                () -> assertEquals(10L, json.get("exit")),
                () -> assertNull(json.get("message")),
                () -> assertEquals(6L, ((Map<?, ?>) json.get("found")).get("deliveries")),
                () -> assertEquals("fair-share", ((Map<?, ?>) json.get("violation")).get("invariant")),
                () -> assertEquals(2L, minimized.get("nodes")),
                () -> assertEquals(4L, minimized.get("deliveries")),
                () -> assertEquals(3L, minimized.get("externals")),
                () -> assertEquals("done", minimized.get("ending")),
                () -> assertEquals(true, minimized.get("verified")));
    }

    @Test
    void aScheduleWithoutItsViolationIsNotMinimized() throws IOException {
        CliRun silent = minimize(saved(HEAD.replace("greedy-45", "full-46") + TWO_GREETINGS));
        assertEquals(ExitCode.NOT_REPRODUCED, silent.exit(), silent.toString());
        assertTrue(silent.out().startsWith("not minimized: the schedule shows no violation"), silent.out());

        CliRun other = minimize(saved(HEAD + "violation: sane\n" + TWO_GREETINGS));
        assertEquals(ExitCode.NOT_REPRODUCED, other.exit(), other.toString());
        assertTrue(other.out().contains("a violation other than the recorded one (sane)"), other.out());
    }

    @Test
    void aTargetThatIsNotDeterministicIsRefused() throws IOException {
        Path found = out.resolve("toy-flaky-3");
        CliRun.toy("fuzz", "toy", "--bug", ToyTargets.FLAKY, "--seed", "3", "--out", out.toString());
        CliRun run = minimize(found.resolve("unrepeatable.schedule"), "--json");
        assertTrue(List.of(ExitCode.NOT_REPRODUCED, ExitCode.DIVERGED).contains(run.exit()), run.toString());
        assertNull(run.json().get("minimized"));
    }

    @Test
    void scheduleIsNotShortenedWithoutATimeBudget() throws IOException {
        Map<?, ?> json = minimize(saved(HEAD + TWO_GREETINGS), "--time", "1ms", "--json").json();
        Map<?, ?> minimized = (Map<?, ?>) json.get("minimized");
        assertEquals("time", minimized.get("ending"));
        assertEquals(false, minimized.get("oneMinimal"));
    }

    @Test
    void uncontrolledBehaviorInTheScheduleIsRejected() throws IOException {
        CliRun run = minimize(saved(HEAD.replace("greedy-45", "greedy-45 blocking") + TWO_GREETINGS), "--json");
        assertEquals(ExitCode.UNSUPPORTED, run.exit(), run.toString());
        assertEquals("rejected", run.json().get("outcome"));
        assertEquals("while minimizing, a handler of n3 waited for a lock: do not wait",
                run.json().get("message"));
        Map<?, ?> rejected = (Map<?, ?>) run.json().get("rejected");
        assertEquals("a handler of n3 waited for a lock", rejected.get("what"));
        assertEquals("java.lang.IllegalStateException: waited here", ((List<?>) rejected.get("stack")).get(0));

        CliRun lines = minimize(saved(HEAD.replace("greedy-45", "greedy-45 blocking") + TWO_GREETINGS));
        assertTrue(lines.out().contains("\n  java.lang.IllegalStateException: waited here\n    at "), lines.out());
    }

    @Test
    void aScheduleOfAnotherClusterIsBadInput() throws IOException {
        CliRun run = minimize(saved(HEAD.replace("nodes: 4", "nodes: 2") + TWO_GREETINGS));
        assertEquals(ExitCode.USAGE, run.exit(), run.toString());
        assertTrue(run.err().contains("n3"), run.err());
    }

    /** A stub main class that the fresh JVM runs instead of a replay. */
    static final class Exhausted {
        private Exhausted() {}

        public static void main(String[] arguments) {
            System.out.println(arguments[1] + " n1 ran out of memory");
            System.exit(ExitCode.UNSUPPORTED);
        }
    }

    @Test
    void uncontrolledBehaviorInAFreshJvmLeavesTheResultUnverified() throws IOException {
        Path file = saved(HEAD + TWO_GREETINGS);
        CliRun run = CliRun.with(ToyMain.catalog(), new FreshJvm(Exhausted.class.getName()), "minimize",
                file.toString(), "--out", out.toString());
        assertEquals(ExitCode.UNSUPPORTED, run.exit(), run.toString());
        Path unverified = out.resolve("toy-greedy-45-7/unrepeatable-minimized.schedule");
        assertTrue(run.out().contains(unverified + " n1 ran out of memory"), run.out());
        assertTrue(run.out().contains("DOES NOT REPRODUCE: in a strict replay of the minimized schedule"), run.out());
        assertFalse(run.out().contains("did not reproduce the violation"), run.out());
        assertTrue(Files.exists(unverified));
    }

    /** A stub main class that the fresh JVM runs instead of a replay. */
    static final class Diverging {
        private Diverging() {}

        public static void main(String[] arguments) {
            System.out.println(arguments[1] + " went elsewhere");
            System.exit(ExitCode.DIVERGED);
        }
    }

    @Test
    void resultThatAFreshJvmCannotReproduceIsUnverified() throws IOException {
        Path file = saved(HEAD + TWO_GREETINGS);
        CliRun run = CliRun.with(ToyMain.catalog(), new FreshJvm(Diverging.class.getName()), "minimize",
                file.toString(), "--out", out.toString());
        Path unverified = out.resolve("toy-greedy-45-7/unrepeatable-minimized.schedule");
        assertEquals(ExitCode.DIVERGED, run.exit(), run.toString());
        assertTrue(run.out().contains("DOES NOT REPRODUCE"), run.out());
        assertTrue(run.out().contains(unverified + " went elsewhere"), run.out());
        assertTrue(Files.exists(unverified));
        assertFalse(Files.exists(unverified.resolveSibling("minimized.schedule")));
    }

    @Test
    void theResultKeepsTheOriginOfItsInput() throws IOException {
        CliRun.fuzzToy(out.resolve("search"), "--bug", ToyTargets.GREEDY, "--seed", "7");
        assertEquals(ScheduleOrigin.FOUND, originOf("search/toy-greedy-45-7"));

        minimize(saved(HEAD + "violation: fair-share\n" + TWO_GREETINGS));
        assertEquals(ScheduleOrigin.WRITTEN, originOf("toy-greedy-45-7"));

        Path forged = saved(HEAD + "violation: fair-share\norigin: found 00000000\n" + TWO_GREETINGS);
        minimize(forged);
        assertEquals(ScheduleOrigin.EDITED, originOf("toy-greedy-45-7-2"));
        assertTrue(CliRun.toy("replay", forged.toString()).out().contains("edited)"));
    }

    private ScheduleOrigin originOf(String run) {
        return ScheduleFile.read(out.resolve(run).resolve("minimized.schedule").toString()).origin();
    }
}
