package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The main thread, the shutdown hooks and the exit of a process. */
class ProcessEndsTest {
    @TempDir
    private Path out;

    @ParameterizedTest
    @CsvSource({
        "hookJoinsMain, no violation",
        "hookJoinsExitingThread, no-deadlock violated",
        "hookExits, no-deadlock violated",
        "hookWaits, is blocked indefinitely at",
        "mainThrowsLater, no-uncaught-exception violated"
    })
    void endsAsAJvmDoes(String scenario, String verdict) {
        CliRun run = CliRun.withTestClasses("fuzz", "dev.heddle.cases.ProcessEnds#" + scenario, "--seed", "1",
                "--jobs", "1", "--executions", "10", "--no-minimize", "--out", out.toString());

        assertTrue(run.out().contains(verdict), run.toString());
    }
}
