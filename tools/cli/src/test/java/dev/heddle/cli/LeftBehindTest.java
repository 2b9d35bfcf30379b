package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.FreshJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application cannot change the result by what it leaves behind in the process. */
@Tag("long")
class LeftBehindTest {
    @TempDir
    private Path out;

    private FreshJvm.Result fuzz(String scenario) throws IOException {
        return new FreshJvm(Main.class.getName()).run(List.of(), List.of(
                "fuzz", "dev.heddle.canary." + scenario, "--classpath", "target/test-classes", "--seed", "1",
                "--executions", "1", "--no-minimize", "--json", "--out", out.toString()));
    }

    @Test
    void shutdownHooksThreadsStreamsAndPropertiesHaveNoEffect() throws IOException {
        FreshJvm.Result run = fuzz("LeavesBehind");
        assertEquals(ExitCode.VIOLATION, run.exit(), run.toString());
        Map<?, ?> found = (Map<?, ?>) ((Map<?, ?>) CliRun.json(run.out())).get("found");
        assertEquals(true, found.get("verified"), run.toString());
    }

    @Test
    void exitByReflectionIsRefusedWithItsLocation() throws IOException {
        FreshJvm.Result run = fuzz("ExitsUnseen");
        assertEquals(ExitCode.USAGE, run.exit(), run.toString());
        assertTrue(run.err().contains("dev.heddle.canary.ExitsUnseen.exits(ExitsUnseen.java:"), run.toString());
    }
}
