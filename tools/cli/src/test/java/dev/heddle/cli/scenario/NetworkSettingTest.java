package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.cli.TestCommandTest;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sockets of existing tests are perfect unless heddle.properties has the key {@code network}. */
@Tag("long")
class NetworkSettingTest {
    @TempDir
    private Path out;

    @TempDir
    private Path resources;

    private void expect(String settings, int exit, String text) throws IOException {
        Files.writeString(resources.resolve("heddle.properties"), settings);
        CliRun run = CliRun.withTestClasses("test", "dev.heddle.cases.Greetings", "--executions", "30", "--seed", "1",
                "--out", out.toString(), "--classpath", TestCommandTest.JUNIT, "--classpath", resources.toString());
        assertEquals(exit, run.exit(), run::toString);
        assertTrue(run.toString().contains(text), run::toString);
    }

    @Test
    void aShortReadFailsOnlyOnRequest() throws IOException {
        expect("", ExitCode.OK, "2 passed");
        expect("network = split-write", ExitCode.VIOLATION, "1 flaky, 1 passed");
    }

    @Test
    void anUnknownEventIsAnError() throws IOException {
        expect("network = split", ExitCode.USAGE, "unknown network event 'split' (known events: split-write,");
    }
}
