package dev.heddle.cli;

import static dev.heddle.cli.CliRun.distribution;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the command line with the bundled Akka, Raft and ping-pong. */
@Tag("long")
@Tag("slow")
class DistributionTest {
    private static final String PING_PONG = "dev.heddle.examples.pingpong.PingPongScenario";
    private static final Path CLASSES = Path.of("../../examples/protocols/target/classes");

    @TempDir
    private Path out;

    @Test
    void twoLeadersInOneTermAreFoundSavedVerifiedAndReplayed() throws IOException {
        CliRun found = distribution("fuzz", "raft", "--bug", "raft-46", "--seed", "7", "--out", out.toString(),
                "--json", "--no-minimize");
        assertEquals(ExitCode.VIOLATION, found.exit(), found.toString());
        assertEquals("election-safety", ((Map<?, ?>) found.json().get("violation")).get("invariant"));
        assertEquals(true, ((Map<?, ?>) found.json().get("found")).get("verified"));
        Path schedule = out.resolve("raft-raft-46-7/found.schedule");
        assertEquals(ExitCode.VIOLATION, distribution("replay", schedule.toString(), "--times", "20").exit());
        CliRun repaired = distribution("replay", schedule.toString(), "--bug", "none", "--lenient");
        assertEquals(ExitCode.NOT_REPRODUCED, repaired.exit(), repaired.toString());

        distribution("fuzz", "raft", "--bug", "raft-46", "--seed", "7", "--out", out.toString(), "--jobs", "1",
                "--no-minimize");
        assertEquals(-1, Files.mismatch(schedule, out.resolve("raft-raft-46-7-2/found.schedule")));
    }

    @Test
    void theRaftWithoutBugsPasses() {
        CliRun run = distribution("fuzz", "raft", "--executions", "200", "--seed", "1", "--out", out.toString());
        assertEquals(ExitCode.OK, run.exit(), run.toString());
    }

    @Test
    void theRaftPassesTheAudit() {
        CliRun run = distribution("audit", "raft", "--executions", "5", "--seed", "1");
        assertEquals(ExitCode.OK, run.exit(), run.toString());
    }

    @Test
    void repeatedBugIsAcceptedAndUnknownNamesAreRejected() {
        CliRun run = distribution("fuzz", "raft", "--bug", "raft-45", "--bug", "raft-45", "--executions", "1", "--out",
                out.toString());
        assertTrue(run.out().contains("raft with raft-45"), run.toString());
        assertEquals(ExitCode.USAGE, distribution("fuzz", "raft", "--bug", "raft-54").exit());
        assertEquals(ExitCode.USAGE, distribution("fuzz", "raft", "--target-option", "no-such-option").exit());
    }

    @Test
    void userScenarioIsLoadedAndItsFindMinimized() {
        CliRun found = distribution("fuzz", PING_PONG, "--classpath", CLASSES.toString(), "--bug", "pong-eager",
                "--seed", "7", "--out", out.toString());
        Path schedule = out.resolve(PING_PONG + "-pong-eager-7/minimized.schedule");
        assertEquals(ExitCode.VIOLATION, found.exit(), found.toString());
        assertTrue(found.out().endsWith(schedule + " --classpath " + CLASSES + "\n"), found.out());
        CliRun replay = distribution("replay", schedule.toString());
        assertEquals(ExitCode.USAGE, replay.exit());
        assertTrue(replay.err().contains("is a class name: specify its location with --classpath"), replay.err());
    }

    @Test
    void aClassThatIsNoScenarioIsRefused() {
        String classPath = CLASSES.toString();
        for (Map.Entry<String, String> refused : Map.of(
                "dev.heddle.examples.pingpong.PingPongScenari", "did you mean " + PING_PONG,
                "dev.heddle.examples.pingpong.Pong", "has no scenario").entrySet()) {
            CliRun run = distribution("fuzz", refused.getKey(), "--classpath", classPath);
            assertEquals(ExitCode.USAGE, run.exit(), run.toString());
            assertTrue(run.err().contains(refused.getValue()), run.err());
            assertEquals(1, run.err().lines().count(), run.err());
        }
    }

    @Test
    void userAkkaWithMissingDependenciesIsRejectedWithAFix() {
        String classPath = CLASSES + ":../bundles/akka/target/oldest/akka-actor_2.12-2.6.0.jar";
        CliRun run = distribution("fuzz", PING_PONG, "--classpath", classPath, "--out", out.toString());
        assertEquals(ExitCode.USAGE, run.exit(), run.toString());
        assertTrue(run.err().contains("collects all jars that Akka needs"), run.err());
        assertEquals(1, run.err().lines().count(), run.err());
    }

    @Test
    void theListNamesTheSeededBugs() {
        CliRun run = distribution("list");
        for (String bug : List.of("raft-45", "raft-46", "raft-56")) {
            assertTrue(run.out().contains("  bug " + bug + ": "), run.out());
        }
    }

    @Test
    void replayNamesUndecidedInvariants() throws IOException {
        Path schedule = Files.writeString(out.resolve("livelock.schedule"), """
                heddle-schedule 1
                target: dev.heddle.cases.Livelock
                nodes: 1
                network: fifo
                seed: 1

                boot n1
                command c1 -> n1 request
                recovery-phase 1s
                """);
        CliRun run = distribution("replay", schedule.toString(), "--classpath", "target/test-classes");
        assertEquals(ExitCode.INCONCLUSIVE, run.exit(), run.toString());
        assertTrue(run.out().contains("no-progress is undecided"), run.toString());
    }
}
