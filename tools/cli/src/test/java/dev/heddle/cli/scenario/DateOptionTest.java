package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.cli.TestCommandTest;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The option {@code --begins-at}. */
@Tag("long")
class DateOptionTest {
    @TempDir
    private Path out;

    private CliRun fuzz(String options) {
        return CliRun.fuzzCase("LeapDay", out, "--executions 2" + options);
    }

    private CliRun test(String options) {
        return withJunit(("test --executions 3 --out " + out + " " + options).split(" "));
    }

    private static CliRun withJunit(String... arguments) {
        return CliRun
                .withTestClasses(Stream.concat(Stream.of(arguments), Stream.of("--classpath", TestCommandTest.JUNIT))
                        .toArray(String[]::new));
    }

    private static void assertExit(int expected, CliRun run) {
        assertEquals(expected, run.exit(), run.toString());
    }

    @Test
    void replacesTheDateOfAScenarioAndIsRecorded() throws IOException {
        assertExit(ExitCode.OK, fuzz(""));
        CliRun run = fuzz(" --begins-at 2028-02-29 --json");
        assertExit(ExitCode.VIOLATION, run);

        String schedule = (String) ((Map<?, ?>) run.json().get("minimized")).get("schedule");
        assertTrue(Files.readAllLines(Path.of(schedule)).contains("begins-at: 2028-02-29T00:00:00Z"));
        assertExit(ExitCode.VIOLATION, withJunit("replay", schedule));
        CliRun audit = withJunit("audit", schedule, "--begins-at", "2030-01-01");
        assertTrue(audit.err().contains("--begins-at has no effect on a schedule"), audit.toString());
    }

    @Test
    void setsTheDateOfExistingTestsAndIsRecorded() {
        assertExit(ExitCode.OK, test("LeapDay"));
        CliRun run = test("LeapDay --begins-at 2028-02-29T12:00:00Z --json");
        assertExit(ExitCode.VIOLATION, run);

        String schedule = (String) ((Map<?, ?>) ((List<?>) run.json().get("tests")).get(0)).get("schedule");
        assertExit(ExitCode.VIOLATION, withJunit("replay", schedule));
        assertExit(ExitCode.VIOLATION, test("--schedule " + schedule));
        assertExit(ExitCode.USAGE, test("--begins-at 2030-01-01 --schedule " + schedule));
    }

    @Test
    void aBadDateGetsOneLine() {
        Map.of("2027-02-29", "invalid date '2027-02-29'; use a format like", "1969-12-31", "between the years 1970 and")
                .forEach((date, message) -> {
                    for (CliRun run : List.of(fuzz(" --begins-at " + date), test("LeapDay --begins-at " + date))) {
                        assertExit(ExitCode.USAGE, run);
                        assertEquals(1, run.err().lines().count(), run.err());
                        assertTrue(run.err().contains(message), run.err());
                    }
                });
    }
}
