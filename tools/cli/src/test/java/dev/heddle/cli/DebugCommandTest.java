package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.targets.Catalog;
import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.FreshJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junitpioneer.jupiter.SetSystemProperty;

/** Tests the debugger with commands from standard input. */
class DebugCommandTest {
    private static final Path SESSIONS = Path.of("src/test/resources/debug");

    @TempDir
    private Path directory;

    private static CliRun toy(String script, String... arguments) {
        return CliRun.with(script, ToyMain.catalog(), ToyMain.freshJvm(), arguments);
    }

    private static CliRun heddle(String script, String... arguments) {
        return CliRun.with(script, Catalog.ofDistribution(), new FreshJvm(Main.class.getName()), arguments);
    }

    @Test
    void raftSessionMatchesTheRecordedOutput() throws IOException {
        Path schedule = SESSIONS.resolve("raft-45.schedule");
        CliRun run = heddle(Files.readString(SESSIONS.resolve("raft-45.commands")), "debug", schedule.toString());
        assertEquals("", run.err());
        assertEquals(Files.readString(SESSIONS.resolve("raft-45.expected")), run.out());
        assertEquals(ExitCode.OK, run.exit());
    }

    @Test
    void savedScheduleReplays() throws IOException {
        Path saved = directory.resolve("saved.schedule");
        String script = "goto 13\ndrop n2 VoteReply\nback 1\nduplicate n2 -> n1 VoteReply\nskip\nrun\nsave " + saved;
        CliRun run = heddle(script, "debug", SESSIONS.resolve("raft-45.schedule").toString(), "--quiet");
        assertEquals(ExitCode.OK, run.exit(), run.toString());
        assertEquals(ExitCode.VIOLATION, heddle("", "replay", saved.toString()).exit());
        assertTrue(Files.readString(saved).contains("violation: election-safety"));
    }

    @Test
    void sessionCanStartWithoutASchedule() {
        CliRun run = toy("boot\npending\n1\nstate n1\nquit\nnever read", "debug", "toy", "--nodes", "2", "--seed", "5");
        assertEquals(ExitCode.OK, run.exit(), run.toString());
        assertEquals("""
                toy, 2 nodes, fifo, seed 5; 'boot' starts the nodes, 'help' lists all commands
                at the beginning of 0 steps
                   1  boot n1
                      n1 up greeted=0
                   2  boot n2
                      n2 up greeted=0
                      send n2 -> n1 hello #1
                      send n1 -> n2 hello #1
                n1 -> n2
                   1  hello #1
                n2 -> n1
                   2  hello #1
                   3  deliver n1 -> n2 hello #1
                      n2 greeted: 0 -> 1
                n1 up
                  greeted: 0
                """, run.out());
    }

    @Test
    void atOptionSelectsTheInitialStep() {
        Path schedule = SESSIONS.resolve("raft-45.schedule");
        assertTrue(heddle("", "debug", schedule.toString(), "--at", "14").out().contains("after step 14 of 16"));
        CliRun refused = heddle("", "debug", schedule.toString(), "--at", "99");
        assertEquals(ExitCode.USAGE, refused.exit());
        assertEquals("heddle: step 99 is out of range; the last step is 16\n", refused.err());
    }

    @Test
    void aMistakeInAScriptEndsIt() {
        CliRun run = toy("boot\n\ndelver 1\nstate\n", "debug", "toy");
        assertEquals(ExitCode.USAGE, run.exit());
        assertEquals("heddle: line 3 ('delver 1'): unknown command 'delver'; did you mean deliver?;"
                + " use 'help' to list the commands\n", run.err());
        assertTrue(!run.out().contains("greeted=0 "), run.out());
        CliRun command = toy("boot\ncommand n1 dance\n", "debug", "toy");
        assertEquals(ExitCode.USAGE, command.exit());
        assertTrue(command.err().contains("'dance' is no command of toy"), command.err());
    }

    @Test
    void nondeterministicTargetDiverges() {
        CliRun run = heddle("boot\ncommand a go\ndeliver c1\ndeliver a\n", "debug", "dev.heddle.canary.CapturedCounter",
                "--timing", "asynchronous",
                "--classpath", "target/test-classes");
        assertEquals(ExitCode.DIVERGED, run.exit(), run.toString());
        assertTrue(run.err().contains("step 4 differed when it was rerun"), run.err());
    }

    @Test
    void uncontrolledBehaviorIsReported() {
        CliRun run = toy("boot\n1\n", "debug", "toy", "--bug", ToyTargets.BLOCKING);
        assertEquals(ExitCode.UNSUPPORTED, run.exit(), run.toString());
        assertTrue(run.out().contains("unsupported: a handler of n2 waited for a lock\n  fix: do not wait"), run.out());
        assertEquals(ExitCode.OK, toy("boot\n1\nback\n", "debug", "toy", "--bug", ToyTargets.BLOCKING).exit());
    }

    @Test
    @SetSystemProperty(key = Watchdog.PROPERTY, value = "1s")
    void aHandlerThatHangsIsRejectedAndItsThreadLeftBehind() {
        CliRun run = toy("boot\n1\n", "debug", "toy", "--bug", ToyTargets.HANGING);
        assertEquals(ExitCode.UNSUPPORTED, run.exit(), run.toString());
        assertTrue(run.err().contains("a handler has been running for "), run.err());
    }

    @Test
    void jsonOutputIsNotSupported() {
        CliRun run = toy("", "debug", "toy", "--json");
        assertEquals(ExitCode.USAGE, run.exit());
        assertEquals("error", run.json().get("outcome"));
    }

    @Test
    void missingScheduleIsRejected() {
        CliRun run = toy("", "debug", "nosuch.schedule");
        assertEquals("heddle: cannot find file 'nosuch.schedule'\n", run.err());
    }
}
