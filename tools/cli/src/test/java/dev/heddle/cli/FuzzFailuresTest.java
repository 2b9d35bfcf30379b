package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.FreshJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code heddle fuzz} if the target, a verifying replay or the minimizer fails. */
class FuzzFailuresTest {
    @TempDir
    private Path out;

    private CliRun fuzz(String... more) {
        return CliRun.fuzzToy(out, more);
    }

    @Test
    void aFindThatDoesNotReplayIsKeptAsUnverified() {
        CliRun run = fuzz("--bug", ToyTargets.FLAKY, "--seed", "3", "--json");
        Map<?, ?> json = run.json();
        Map<?, ?> found = (Map<?, ?>) json.get("found");
        Path schedule = out.resolve("toy-flaky-3/unrepeatable.schedule");
        assertEquals(ExitCode.DIVERGED, run.exit());
        assertEquals("error", json.get("outcome"));
        assertEquals(11L, json.get("exit"));
        assertEquals(schedule.toString(), found.get("schedule"));
        assertEquals(false, found.get("verified"));
        assertTrue(Files.exists(schedule));
        assertFalse(Files.exists(schedule.resolveSibling("found.schedule")));
        CliRun forPeople = fuzz("--bug", ToyTargets.FLAKY, "--seed", "3");
        assertTrue(forPeople.out().contains("possible causes"), forPeople.out());
        assertTrue(forPeople.out().contains("-2/unrepeatable.schedule: diverged"), forPeople.out());
        assertFalse(forPeople.out().contains("found.schedule"), forPeople.out());
    }

    private CliRun fuzzExpensive(String bug, String... more) {
        return fuzz(Stream.concat(Stream.of(more), Stream.of("--bug", bug, "--bug", ToyTargets.EXPENSIVE, "--timing",
                "simulated", "--commands", "0", "--max-deliveries", "10000", "--seed", "1", "--jobs", "1"))
                .toArray(String[]::new));
    }

    @Test
    void anExpensiveFailureIsRecordedOnceAndVerifiedOnce() {
        ToyTargets.EXPENSIVE_RUNS.set(0);
        Map<?, ?> json = fuzzExpensive(ToyTargets.GREEDY, "--json").json();
        Map<?, ?> minimized = (Map<?, ?>) json.get("minimized");
        assertNull(((Map<?, ?>) json.get("found")).get("verified"));
        assertEquals(true, minimized.get("verified"));
        // One replay records the steps, one captures the log, and one verifies the schedule.
        assertEquals((long) json.get("executions") + (long) minimized.get("replays") + 3,
                ToyTargets.EXPENSIVE_RUNS.get(), json::toString);
        for (String file : List.of("minimized.hashes", "minimized.trace", "report.html")) {
            assertTrue(Files.exists(Path.of((String) minimized.get("schedule")).resolveSibling(file)), file);
        }
    }

    @Test
    void anExpensiveFailureThatDoesNotReplayIsReportedAsSuch() {
        CliRun run = fuzzExpensive(ToyTargets.FLAKY);
        assertEquals(ExitCode.DIVERGED, run.exit(), run.toString());
        assertTrue(run.out().contains("\nminimized to "), run.out());
        assertTrue(run.out().contains("DOES NOT REPRODUCE: a strict replay in a fresh JVM diverged"), run.out());
        assertTrue(run.out().endsWith("unrepeatable.schedule\n"), run.out());
    }

    /** A stub main class that the fresh JVM runs instead of a replay. */
    static final class Rejecting {
        private Rejecting() {}

        public static void main(String[] arguments) {
            System.out.println("it was " + arguments[0]);
            System.exit(ExitCode.UNSUPPORTED);
        }
    }

    private CliRun verifiedBy(String mainClass) {
        return CliRun.with(ToyMain.catalog(), new FreshJvm(mainClass), "fuzz", "toy", "--bug", ToyTargets.GREEDY,
                "--seed", "7", "--json", "--out", out.toString());
    }

    @Test
    void freshJvmFailureIsNotBlamedOnTheTarget() {
        CliRun run = verifiedBy("no.such.Main");
        assertEquals(ExitCode.VIOLATION, run.exit(), run.toString());
        assertTrue(run.err().contains("could not be replayed in a fresh JVM: it exited with code 1: "), run.err());
        assertNull(((Map<?, ?>) run.json().get("found")).get("verified"));
        assertTrue(Files.exists(out.resolve("toy-greedy-45-7/found.schedule")));
    }

    @Test
    void uncontrolledBehaviorInAFreshJvmIsRejected() {
        CliRun run = verifiedBy(Rejecting.class.getName());
        assertEquals(ExitCode.UNSUPPORTED, run.exit(), run.toString());
        assertEquals("rejected", run.json().get("outcome"));
        assertEquals("in a fresh JVM: it was replay", ((Map<?, ?>) run.json().get("rejected")).get("what"));
        assertEquals(false, ((Map<?, ?>) run.json().get("found")).get("verified"));
        assertTrue(Files.exists(out.resolve("toy-greedy-45-7/unrepeatable.schedule")));
    }

    @Test
    void outOfMemoryKeepsEarlierFindsAndReportsTheSeed() throws IOException {
        CliRun run = fuzz("--bug", ToyTargets.GREEDY, "--bug", ToyTargets.EXHAUSTING, "--keep-going", "--jobs", "1",
                "--json");
        Map<?, ?> json = run.json();
        String message = (String) json.get("message");
        String seed = String.valueOf(json.get("seed"));
        assertEquals(ExitCode.INTERNAL, run.exit(), run.toString());
        assertTrue(message.contains("no memory today"), message);
        assertTrue(message.endsWith(" --seed=" + seed), message);
        assertTrue(run.err().startsWith("seed " + seed + ": toy with greedy-45, exhausting\n"), run.err());
        Path found = out.resolve("toy-greedy-45+exhausting-" + seed + "/found.schedule");
        assertTrue(Files.readString(found).contains("violation: fair-share"));
        Files.delete(Path.of(message.replaceFirst("(?s).*the stack trace in (\\S+) and.*", "$1")));
    }

    @Test
    void uncontrolledBehaviorIsRejectedWithAStackTrace() {
        CliRun run = fuzz("--bug", ToyTargets.BLOCKING, "--seed", "3");
        assertEquals(ExitCode.UNSUPPORTED, run.exit());
        assertTrue(run.out().contains("waited for a lock"), run.out());
        assertTrue(run.out().contains("IllegalStateException: waited here"), run.out());
        assertTrue(run.out().contains("  at dev.heddle.cli.ToyTargets"), run.out());
        Path schedule = out.resolve("toy-blocking-3/found.schedule");
        assertTrue(Files.exists(schedule));
        assertTrue(run.out().endsWith("\nreplay it with\n./heddle replay " + schedule + "\n"), run.out());
        Map<?, ?> json = fuzz("--bug", ToyTargets.BLOCKING, "--seed", "3", "--json").json();
        assertEquals("rejected", json.get("outcome"));
        assertEquals("do not wait", ((Map<?, ?>) json.get("rejected")).get("remedy"));
    }

    @Test
    void aTargetThatCannotBeOpenedIsAnInternalErrorWithItsStackInAFile() throws IOException {
        CliRun run = fuzz("--bug", ToyTargets.BROKEN, "--json");
        String message = (String) run.json().get("message");
        assertEquals(ExitCode.INTERNAL, run.exit());
        assertTrue(message.contains("no system today"), message);
        assertTrue(message.contains("please report it"), message);
        Path log = Path.of(message.replaceFirst("(?s).*the stack trace in (\\S+) and.*", "$1"));
        assertTrue(Files.readString(log).contains("UnsupportedOperationException"));
        Files.delete(log);
        CliRun debugging = fuzz("--bug", ToyTargets.BROKEN, "--debug");
        assertTrue(debugging.err().contains("\tat dev.heddle.cli.ToyTargets"), debugging.err());
    }

    @Test
    void minimizationFailureDoesNotEndTheSearch() throws IOException {
        CliRun run = fuzz("--bug", ToyTargets.STUBBORN, "--seed", "7", "--keep-going", "--executions", "20");
        Path directory = out.resolve("toy-stubborn-7");
        assertEquals(ExitCode.VIOLATION, run.exit(), run.toString());
        assertTrue(run.err().contains("heddle: " + directory.resolve("found.schedule") + " could not be minimized: "),
                run.err());
        assertTrue(run.err().contains("no system today"), run.err());
        assertTrue(Files.exists(directory.resolve("summary.json")));
        assertTrue(Files.exists(directory.resolve("index.html")));
        assertTrue(Files.exists(directory.resolve("report.html")));
    }

    @Test
    void findIsMinimizedEvenIfItCannotBeExplained() throws IOException {
        CliRun run = fuzz("--bug", ToyTargets.ODD_ONE_OUT, "--seed", "7");
        Path directory = out.resolve("toy-odd-one-out-7");
        assertEquals(ExitCode.VIOLATION, run.exit(), run.toString());
        assertTrue(run.out().contains("\nminimized to "), run.out());
        assertTrue(run.out().contains("No explanation was found: a replay failed"), run.out());
        assertTrue(Files.exists(directory.resolve("minimized.trace")));
        assertTrue(Files.exists(directory.resolve("minimized.schedule")));
        assertTrue(Files.exists(directory.resolve("summary.json")));
    }

    @Test
    void theFoundScheduleIsVerifiedOnlyAfterTheMinimizedOneHasFailed() {
        List<String> replayed = new ArrayList<>();
        FreshJvm jvm = new FreshJvm("unused") {
            @Override
            public Result run(List<String> flags, List<String> arguments) {
                replayed.add(Path.of(arguments.get(1)).getFileName().toString());
                return new Result(replayed.size() == 1 ? ExitCode.DIVERGED : ExitCode.VIOLATION, "", "");
            }
        };
        CliRun run = CliRun.with(ToyMain.catalog(), jvm, "fuzz", "toy", "--bug", ToyTargets.GREEDY, "--seed", "7",
                "--out", out.toString());

        assertEquals(List.of("minimized.schedule", "found.schedule"), replayed);
        assertEquals(ExitCode.VIOLATION, run.exit(), run.toString());
        assertTrue(run.out().contains("found.schedule was reproduced in a fresh JVM"), run.out());
        assertTrue(run.out().endsWith("found.schedule\n"), run.out());
    }
}
