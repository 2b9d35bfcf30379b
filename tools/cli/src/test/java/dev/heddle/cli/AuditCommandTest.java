package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cases.ArchivedHash;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code heddle audit} on the toy, and on canaries that it must refuse. */
@Tag("long")
class AuditCommandTest {
    @TempDir
    private Path directory;

    private static CliRun audit(String... more) {
        List<String> arguments = new java.util.ArrayList<>(List.of("audit"));
        arguments.addAll(List.of(more));
        return CliRun.toy(arguments.toArray(String[]::new));
    }

    @Test
    void deterministicTargetPasses() {
        CliRun run = audit("toy", "--executions", "10", "--json");
        Map<?, ?> json = run.json();
        assertEquals(ExitCode.OK, run.exit(), run.toString());
        assertEquals("passed", json.get("outcome"));
        assertEquals(10L, json.get("executions"));
        assertTrue((long) json.get("events") > 10);
        assertEquals(4, ((List<?>) json.get("compared")).size());
    }

    @Test
    void aScheduleIsReplayed() throws IOException {
        CliRun.toy("fuzz", "toy", "--bug", ToyTargets.GREEDY, "--seed", "7", "--out", directory.toString());
        Path schedule = directory.resolve("toy-greedy-45-7/found.schedule");
        CliRun run = audit(schedule.toString(), "--executions", "3");
        assertEquals(ExitCode.OK, run.exit(), run.toString());
        assertTrue(run.out().contains("all runs are identical: 3 executions"), run.out());
        Files.writeString(schedule, Files.readString(schedule).replaceFirst("hello #1", "hello #2"));
        assertEquals(ExitCode.DIVERGED, audit(schedule.toString(), "--executions", "3").exit());
    }

    @Test
    void stateThatOutlivesASystemIsNoticed() {
        CliRun run = audit("toy", "--bug", ToyTargets.FLAKY, "--seed", "4");
        assertEquals(ExitCode.DIVERGED, run.exit());
        assertTrue(run.out().contains("differs in a new system for each execution"), run.out());
        assertTrue(run.out().contains("suspects:"), run.out());
    }

    @Test
    void theOrderOfAHashSetOfEnumsIsNoticed() {
        CliRun run = audit("toy", "--bug", ToyTargets.ENUM_SET, "--executions", "2", "--quiet");
        assertEquals(ExitCode.DIVERGED, run.exit(), run.toString());
        assertTrue(run.out().contains("HashSet whose keys outlive an execution"), run.out());
        assertTrue(run.out().lines().reduce((a, b) -> b).orElseThrow().contains("--seed="), run.out());
    }

    @Test
    void aDependenceOnTheClassArchiveIsNoticed() {
        CliRun run = CliRun.withTestClasses("audit", ArchivedHash.class.getName(), "--executions", "1");
        assertEquals(ExitCode.DIVERGED, run.exit(), run.toString());
        assertTrue(run.out().contains("without a class archive"), run.out());
    }

    @Test
    void uncontrolledBehaviorIsRejected() {
        assertEquals(ExitCode.UNSUPPORTED, audit("toy", "--bug", ToyTargets.BLOCKING).exit());
        CliRun recorded =
                audit("toy", "--bug", ToyTargets.BLOCKING, "--record", directory.resolve("r").toString(), "--json");
        assertEquals(ExitCode.UNSUPPORTED, recorded.exit(), recorded.toString());
        assertEquals("rejected", recorded.json().get("outcome"));
    }

    @Test
    void recordingsCanBeComparedByHand() throws IOException {
        Path one = directory.resolve("one");
        Path two = directory.resolve("two");
        assertEquals(ExitCode.OK, audit("toy", "--seed", "1", "--record", one.toString()).exit());
        assertEquals(ExitCode.OK, audit("toy", "--seed", "1", "--record", two.toString()).exit());
        assertEquals(-1, Files.mismatch(one, two));
        assertEquals(ExitCode.USAGE, audit("toy", "--record", directory.toString()).exit());
    }
}
