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
            outlivesItsMainThread, no-uncaught-exception dead main thread
            blocksInAHandler,      no-deadlock blocked@Aftermaths.java:
            """)
    void asksAboutWorkThatEnds(String scenario, String signature) {
        CliRun run = fuzz(scenario);
        assertEquals(ExitCode.INCONCLUSIVE, run.exit(), run::toString);
        assertTrue(run.out().contains(".accepts(\"" + signature), run::toString);
    }

    @ParameterizedTest
    @CsvSource({"acceptsItsExit", "haltsWhenAskedToStop", "haltsAtADiskError", "exitsWhenDowned", "losesATaskOfAPool",
        "restartsAfterAFailedStart"})
    void doesNotAskAboutAnExpectedEnd(String scenario) {
        CliRun run = fuzz(scenario);
        assertEquals(ExitCode.OK, run.exit(), run::toString);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            keepsFailingItsClient, n1,   ann session-seed 1,  60s, 12, client-assertions IOException@?
            keepsFailingItsClient, n1,   ann session-seed 1, 200s, 10, client-assertions IOException@?
            ignoresACommand,       desk, desk get,            60s, 12, no-unhandled-messages get long after a fault
            ignoresACommand,       desk, desk get,           200s, 10, no-unhandled-messages get long after a fault
            """)
    void asksOnceAnExcuseHasExpired(String scenario, String node, String command, String time, int exit,
            String question) throws IOException {
        int nodes = command.startsWith(node) ? 1 : 2;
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
                at %s command c1 -> %s
                at 210s recovery-phase 1000ms
                """.formatted(scenario, nodes, question, node, time, command));

        CliRun run = CliRun.withTestClasses(
                "replay", schedule.toString(), "--no-explanation", "--classpath", SilentMistakesTest.CLUSTER);

        assertEquals(exit, run.exit(), run::toString);
        assertEquals(exit == ExitCode.VIOLATION, run.out().contains("long after the last fault"), run::toString);
    }
}
