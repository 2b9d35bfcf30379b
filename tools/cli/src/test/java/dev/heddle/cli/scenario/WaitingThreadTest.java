package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.runner.process.ExitCode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The engine may run on the host of a thread that waits, and no property can tell from its locks or variables. */
class WaitingThreadTest {
    @Test
    void aPropertySeesNothingOfAWaitingThread(@TempDir Path out) {
        CliRun run = CliRun.fuzzCase("WaitingThread", out, "--executions 3 --trials 0");

        assertEquals(ExitCode.OK, run.exit(), run::toString);
        assertTrue(run.out().contains("sees-no-variable, holds-no-lock held"), run::toString);
    }
}
