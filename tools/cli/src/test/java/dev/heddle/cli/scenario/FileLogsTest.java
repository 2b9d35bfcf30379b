package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.runner.process.ExitCode;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches find the logs that mishandle a disk error, and pass their correct twins. */
@Tag("long")
class FileLogsTest {
    @TempDir
    private Path out;

    private CliRun fuzz(String scenario, String options) {
        return CliRun.fuzzCase("FileLogs#" + scenario, out, "--no-minimize " + options);
    }

    @ParameterizedTest
    @ValueSource(strings = {"retriesSync", "goesOnAfterFailedWrite", "forcesFirstRecord"})
    void aWrongLogLosesAValue(String scenario) {
        CliRun run = fuzz(scenario, "--executions 40");
        assertEquals(ExitCode.VIOLATION, run.exit(), run::toString);
        assertTrue(run.out().contains("linearizability violated"), run::toString);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"rewritesAfterFailedSync", "truncatesAfterFailedWrite", "forcesNewRecord", "haltsAtEachError"})
    void aCorrectLogPasses(String scenario) {
        CliRun run = fuzz(scenario, "--executions 40");
        assertEquals(ExitCode.OK, run.exit(), run::toString);
    }

    @Test
    void theSweepMakesASyncDropItsPages() {
        CliRun run = fuzz("readsBackAfterRetriedSync", "--executions 1 --trials 100 --faults storage");
        assertEquals(ExitCode.VIOLATION, run.exit(), run::toString);
        assertTrue(run.out().contains("fail partway, during the request 'n1: force a file"), run::toString);
    }

    @Test
    void aThreadThatHaltsDoesNotUnwindWhileItsProcessRuns() {
        CliRun run = fuzz("haltsWithinCleanUp", "--executions 2");
        assertEquals(ExitCode.OK, run.exit(), run::toString);
    }

    @Test
    void aSearchSlowsDownADisk() {
        CliRun run = fuzz("haltsAtEachError", "--executions 10 --faults slow-disk");
        assertEquals(ExitCode.OK, run.exit(), run::toString);
        assertTrue(run.out().matches("(?s).*slow-disk in \\d+ execution.*"), run::toString);
    }
}
