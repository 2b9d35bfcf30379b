package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands leave the user's own files alone, even if they have the names of results. */
class ForeignFilesTest {
    @TempDir
    private Path site;

    @ParameterizedTest
    @ValueSource(strings = {"test", "test OnlySkipped --classpath target/test-classes", "merge src"})
    void theOutputDirectoryKeepsThem(String command) throws IOException {
        Path page = Files.writeString(site.resolve("index.html"), "mine");
        Path notes = Files.writeString(site.resolve("summary.md"), "mine");

        CliRun run = CliRun.toy(
                Stream.concat(Stream.of(command.split(" ")), Stream.of("--out=" + site)).toArray(String[]::new));

        assertEquals(ExitCode.USAGE, run.exit(), run.toString());
        assertEquals("mine", Files.readString(page));
        assertEquals("mine", Files.readString(notes));
    }

    @Test
    void aReportDoesNotReplaceOne() throws IOException {
        CliRun.fuzzToy(site, "--bug", ToyTargets.GREEDY, "--seed", "7", "--no-minimize");
        Path page = Files.writeString(site.resolve("toy-greedy-45-7/found.html"), "mine");

        CliRun run = CliRun.toy("report", page.resolveSibling("found.schedule").toString());

        assertEquals("mine", Files.readString(page));
        assertTrue(run.err().contains("found.html exists, and was not written by Heddle"), run.err());
    }

    @Test
    void aTraceDoesNotReplaceASchedule() throws IOException {
        Path own = Files.writeString(site.resolve("own.schedule"), "heddle-schedule 1\n");

        CliRun run = CliRun.toy("replay", "other.schedule", "--trace", own.toString());

        assertTrue(run.err().contains("would overwrite the schedule"), run.err());
    }
}
