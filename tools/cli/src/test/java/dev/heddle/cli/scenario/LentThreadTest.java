package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.heddle.cli.CliRun;
import dev.heddle.runner.process.ExitCode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A thread that waits runs the engine's loop itself, and no property can tell from its locks or variables. */
class LentThreadTest {
    @Test
    void aPropertyRunsOnTheWaitingThreadButSeesNothingOfIt(@TempDir Path out) {
        CliRun run = CliRun.fuzzCase("LentThread", out, "--executions 3 --trials 0");

        assertEquals(ExitCode.OK, run.exit(), run::toString);
        // A result names a "sometimes" condition only if it never held.
        assertFalse(run.out().contains("runs-on-the-thread"), run::toString);
    }
}
