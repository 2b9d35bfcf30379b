package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.cli.TestCommandTest;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No output and no file has a secret of {@code Logins} or its hash, and the masked schedules replay. */
@Tag("long")
class MaskingTest {
    @TempDir
    private Path out;

    @ParameterizedTest
    @ValueSource(strings = {"asynchronous", "simulated"})
    void scenario(String timing) throws IOException {
        CliRun run = CliRun.fuzzCase("Logins", out, "--json --target-option password=CANARY3 --timing " + timing);
        assertMasked(run);
        assertTrue(run.explanation().toString().contains("token=3"), run.out());
        String schedule = out.resolve("dev.heddle.cases.Logins-none-1/minimized.schedule").toString();
        assertMasked(CliRun.withTestClasses("replay", schedule, "--trace", out.resolve("trace").toString()));

        Path other = Files.writeString(out.resolve("other.schedule"),
                Files.readString(Path.of(schedule)).replaceAll("\"MASKED_\\w+", "\"MASKED_9"));
        CliRun refused = CliRun.withTestClasses("replay", other.toString());
        assertEquals(ExitCode.USAGE, refused.exit(), refused.toString());
        assertTrue(refused.toString().contains("unknown mask MASKED_9"), refused.toString());
    }

    @Test
    void existingTest() throws IOException {
        assertMasked(CliRun.withTestClasses("test", "FlakyLogin", "--executions", "30", "--out", out.toString(),
                "--classpath", TestCommandTest.JUNIT));
    }

    private void assertMasked(CliRun run) throws IOException {
        assertEquals(ExitCode.VIOLATION, run.exit(), run.toString());
        assertTrue(run.out().contains("MASKED"), run.out());
        assertEquals(List.of(), leaks(run.toString()));
        try (Stream<Path> files = Files.walk(out)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertEquals(List.of(), leaks(Files.readString(file, StandardCharsets.ISO_8859_1)), file.toString());
            }
        }
    }

    private static List<String> leaks(String text) {
        return Pattern.compile("(CANARY|MASKED#|MASKED_\\w{2}).{0,60}").matcher(text).results().map(MatchResult::group)
                .toList();
    }
}
