package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.runner.process.ExitCode;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junitpioneer.jupiter.SetSystemProperty;

class HangAfterTest {
    @Test
    @SetSystemProperty(key = Watchdog.PROPERTY, value = "soon")
    void anInvalidLimitIsRefused(@TempDir Path out) {
        CliRun run = CliRun.toy("fuzz", "toy", "--seed", "1", "--executions", "1", "--out", out.toString());

        assertEquals(ExitCode.USAGE, run.exit(), run.toString());
        assertTrue(run.err().contains("heddle.hangAfter must be a positive duration, was 'soon'"), run.err());
    }

    @Test
    @Tag("long")
    @SetSystemProperty(key = Watchdog.PROPERTY, value = "200ms")
    void aSlowReplayDoesNotTurnAViolationIntoARejection(@TempDir Path out) {
        CliRun run = CliRun.fuzzToy(out, "--bug", ToyTargets.GREEDY, "--bug", ToyTargets.SLUGGISH, "--no-minimize");

        assertEquals(ExitCode.VIOLATION, run.exit(), run.toString());
        assertTrue(run.err().contains("could not be replayed in a fresh JVM"), run.toString());
    }
}
