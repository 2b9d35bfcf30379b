package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Idle loops keep their pace, and do not use up the recovery phase. */
class IdleLoopsTest {
    private static final String ONE_EXECUTION = "--executions 1 --trials 0";

    @TempDir
    Path out;

    @Test
    void pollsLeaveTheRecoveryPhaseItsSteps() {
        CliRun run = CliRun.fuzzCase("IdleLoops#polls", out, ONE_EXECUTION);
        assertEquals(ExitCode.OK, run.exit(), run::toString);
    }

    @Test
    void otherThreadsFindAWheelWhereItWouldHaveBeen() {
        CliRun run = CliRun.fuzzCase("IdleLoops#exactTicks", out, ONE_EXECUTION);
        assertEquals(ExitCode.OK, run.exit(), run::toString);
    }

    @Test
    void aLimitNamesTheBusyThreadAndSavesTheSchedule() throws IOException {
        CliRun run = CliRun.fuzzCase("IdleLoops#flood", out, ONE_EXECUTION);
        assertEquals(ExitCode.INCONCLUSIVE, run.exit(), run::toString);
        assertTrue(run.toString().replaceAll("\\s+", " ").contains("n1/consumer was the busiest"), run::toString);
        try (Stream<Path> files = Files.walk(out)) {
            assertTrue(files.anyMatch(file -> file.endsWith("undecided.schedule")), run::toString);
        }
    }
}
