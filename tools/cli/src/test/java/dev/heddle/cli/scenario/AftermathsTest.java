package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No fault excuses an exit or a dead thread, and each other excuse ends. */
@Tag("long")
class AftermathsTest {
    @TempDir
    private Path out;

    private CliRun fuzz(String scenario) {
        return CliRun.fuzzCase("verdict.Aftermaths#" + scenario, out,
                "--no-minimize --executions 5 --classpath " + SilentMistakesTest.CLUSTER);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            exitsAfterACrash,      no-uncaught-exception System.exit(3)@dev.heddle.cases.verdict.Aftermaths.exitIf
            haltsOnce,             no-uncaught-exception Runtime.halt(9)@
            losesAThread,          no-uncaught-exception dead thread
            losesAPeriodicTask,    no-uncaught-exception dead periodic task
            throwsInPeriodicTasks, no-uncaught-exception dead periodic task by java.lang.IllegalStateException@
            throwsInPeriodicTasks, no-uncaught-exception dead periodic task by java.lang.ArithmeticException@
            outlivesItsMainThread, no-uncaught-exception dead main thread
            outlivesItsMainThreadWithATimer, no-uncaught-exception dead main thread
            blocksInAHandler,      no-deadlock blocked@Aftermaths
            """)
    void asksAboutWorkThatEnds(String scenario, String signature) {
        CliRun run = fuzz(scenario);
        assertEquals(ExitCode.INCONCLUSIVE, run.exit(), run::toString);
        assertTrue(run.out().contains(".accepts(\"" + signature), run::toString);
    }

    @ParameterizedTest
    @CsvSource({"acceptsItsExit", "haltsWhenAskedToStop", "haltsAtADiskError", "exitsWhenDowned", "losesATaskOfAPool",
        "restartsAfterAFailedStart", "stopsItsThreadsAfterAFailedStart", "waitsForWorkInAPool"})
    void doesNotAskAboutAnExpectedEnd(String scenario) {
        CliRun run = fuzz(scenario);
        assertEquals(ExitCode.OK, run.exit(), run::toString);
    }

    @Test
    void doesNotAskAboutThreadsThatACrashKeepsFromEnding() {
        CliRun run = CliRun.fuzzCase("verdict.Aftermaths#stopsItsThreadsLate", out,
                "--no-minimize --executions 100 --classpath " + SilentMistakesTest.CLUSTER);
        assertEquals(ExitCode.OK, run.exit(), run::toString);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            keepsFailingItsClient, 2, n1,   60s command c1 -> ann session-seed 1,  12, client-assertions IOException@?
            keepsFailingItsClient, 2, n1,   200s command c1 -> ann session-seed 1, 10, client-assertions IOException@?
            ignoresACommand, 1, desk, 60s command c1 -> desk get,  12, no-unhandled-messages get long after a fault
            ignoresACommand, 1, desk, 200s command c1 -> desk get, 10, no-unhandled-messages get long after a fault
            starvesItsPool,  1, n1,   100s pause n1 1s,            12, no-deadlock pool long after a fault
            starvesItsPool,  1, n1,   200s pause n1 1s,            10, no-deadlock pool long after a fault
            diesOfAPause,    1, n1,   60s pause n1 10s,            10, no-uncaught-exception exit by exception@?
            """)
    void asksOnceAnExcuseHasExpired(String scenario, int nodes, String node, String event, int exit, String question)
            throws IOException {
        Path schedule = Files.writeString(out.resolve("late.schedule"), """
                heddle-schedule 2
                target: dev.heddle.cases.verdict.Aftermaths#%s
                nodes: %d
                network: fifo
                seed: 1
                timing: simulated
                violation: %s

                at 5s crash %s
                at 6s recover %4$s
                at %s
                at 210s recovery-phase 1000ms
                """.formatted(scenario, nodes, question, node, event));

        CliRun run = CliRun.withTestClasses(
                "replay", "--exact", schedule.toString(), "--no-explanation", "--classpath",
                SilentMistakesTest.CLUSTER);

        assertEquals(exit, run.exit(), run::toString);
        // The pattern of a client's question also matches the failure at the same line.
        assertFalse(run.out().contains("by ann: session"), run::toString);
    }
}
