package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.cli.TestCommandTest;
import dev.heddle.runner.process.ExitCode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The option {@code --real}. */
@Tag("long")
class RealOptionTest {
    private static final String LIBRARIES = SilentMistakesTest.CLUSTER + File.pathSeparator + TestCommandTest.JUNIT;

    @TempDir
    private Path out;

    private CliRun fuzz(String options) {
        return CliRun.fuzzCase("OwnScheduler", out, "--executions 1 --json --classpath " + LIBRARIES + options);
    }

    private CliRun test(String options) {
        return CliRun.withTestClasses(("test dev.heddle.cases.OwnScheduler --executions 2 --json --out " + out
                + " --classpath " + LIBRARIES + options).split(" "));
    }

    private static void assertListsScheduler(CliRun pass) {
        assertEquals(ExitCode.OK, pass.exit(), pass::toString);
        assertTrue(pass.json().get("notCovered").toString().contains("Heddle replaced the scheduler"), pass::toString);
    }

    private static void assertIsRecorded(String schedule) throws IOException {
        assertTrue(Files.readAllLines(Path.of(schedule)).contains("real: scheduler"));
        CliRun replay = CliRun.withTestClasses("replay", schedule, "--classpath", LIBRARIES);
        assertEquals(ExitCode.VIOLATION, replay.exit(), replay::toString);
    }

    @Test
    void turnsOffAReplacementInAScenario() throws IOException {
        assertListsScheduler(fuzz(""));
        CliRun run = fuzz(" --real scheduler");
        assertEquals(ExitCode.VIOLATION, run.exit(), run::toString);
        assertIsRecorded((String) ((Map<?, ?>) run.json().get("minimized")).get("schedule"));
    }

    @Test
    void turnsOffAReplacementInExistingTests() throws IOException {
        assertListsScheduler(test(""));
        CliRun run = test(" --real scheduler");
        assertEquals(ExitCode.VIOLATION, run.exit(), run::toString);
        assertIsRecorded((String) ((Map<?, ?>) ((List<?>) run.json().get("tests")).get(0)).get("schedule"));
    }

    @Test
    void anUnknownNameIsBadInput() {
        CliRun run = fuzz(" --real sheduler");
        assertEquals(ExitCode.USAGE, run.exit(), run::toString);
        assertTrue(run.toString().contains("scheduler"), run::toString);
    }
}
