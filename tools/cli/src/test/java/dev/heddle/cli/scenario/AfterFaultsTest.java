package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fault excuses only what it hit, and nothing heals a program that would stay broken without Heddle. */
@Tag("long")
class AfterFaultsTest {
    @TempDir
    private Path out;

    private CliRun fuzz(String scenario, String options) {
        return CliRun.fuzzCase("verdict.AfterFaults#" + scenario, out,
                "--no-minimize --classpath " + SilentMistakesTest.CLUSTER + " " + options);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            deafAfterRestart,    no-progress, --executions 100
            forgetsFailedCall,   no-progress, --executions 30
            forgetsFailedCall,   no-progress, --executions 30 --faults hang
            syncsTooLate,        synced,      --executions 10
            losesAPage,    client-assertions, --executions 10
            losesMainThread,     migrated,    --executions 5
            losesItsRoutes,      available,   --executions 1
            oneNodeStaysStuck,   available,   --executions 10
            breaksAtCleanup,     available,   --executions 10
            outlivesCluster,     restarted,   --executions 1
            refundsBehindTicker, no-refund,   --executions 1
            """)
    void aBrokenProgramFails(String scenario, String property, String options) {
        CliRun run = fuzz(scenario, options);
        assertEquals(ExitCode.VIOLATION, run.exit(), run::toString);
        assertTrue(run.out().contains(property + " violated"), run::toString);
    }

    @ParameterizedTest
    @CsvSource({"forwards, 500", "reportsFailedCall, 100", "losesMainThreadWithProbe, 5", "outlivesClusterWithProbe, 1",
        "exitsWithCluster, 1", "reportsCrashedPeer, 200", "throwsOnAnErrorStatus, 10"})
    void aCorrectProgramPasses(String scenario, int executions) {
        CliRun run = fuzz(scenario, "--executions " + executions);
        assertEquals(ExitCode.OK, run.exit(), run::toString);
    }

    @ParameterizedTest
    @CsvSource({"forgetsCrashedPeer, 10", "reportsCrashedPeer, 0"})
    void aCrashThatTheCallerWasToldOfExcusesNothing(String scenario, int exit) throws IOException {
        Path schedule = Files.writeString(out.resolve("crash.schedule"), """
                heddle-schedule 2
                target: dev.heddle.cases.verdict.AfterFaults#%s
                nodes: 2
                network: fifo
                seed: 1
                timing: simulated

                at 5s command c1 -> front GET /
                at 5.1s crash back
                at 9s recovery-phase 60000ms
                """.formatted(scenario));

        CliRun run = CliRun.withTestClasses(
                "replay", schedule.toString(), "--no-explanation", "--classpath", SilentMistakesTest.CLUSTER);

        assertEquals(exit, run.exit(), run::toString);
    }

    @ParameterizedTest
    @CsvSource({"forgetsCrashedPeer", "leaksDuringOutage"})
    void theSweepCrashesACalledProcess(String scenario) {
        CliRun run = fuzz(scenario, "--executions 3 --debug");
        assertEquals(ExitCode.VIOLATION, run.exit(), run::toString);
        assertTrue(run.out().contains("sweep, 'peer crash'"), run::toString);
    }
}
