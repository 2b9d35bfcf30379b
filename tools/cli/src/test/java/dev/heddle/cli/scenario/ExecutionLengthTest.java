package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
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

/** Executions reach the time at which the application is ready, and the result tells how long they were. */
@Tag("long")
class ExecutionLengthTest {
    @TempDir
    private Path out;

    private CliRun fuzz(String scenario, String options) {
        return CliRun.fuzzCase("LateReady#" + scenario, out, options);
    }

    private static double seconds(Map<?, ?> json, String key) {
        return (Double) ((Map<?, ?>) json.get("simulatedTime")).get(key);
    }

    @Test
    void aSingleCommandReachesASystemWhoseIdleTimersAreBusy() {
        CliRun run = fuzz("busy", "--executions 100 --no-minimize --json");

        assertEquals(ExitCode.VIOLATION, run.exit(), run.toString());
        Map<?, ?> ends = (Map<?, ?>) run.json().get("endedBy");
        assertEquals(List.of("time-limit", "failure"), List.copyOf(ends.keySet()), run.out());
        assertEquals(1L, ends.get("failure"));
    }

    private Map<?, ?> cluster(String... limits) {
        Stream<String> usual = Stream.of("fuzz", "cluster", "--nodes", "5", "--seed", "1", "--executions", "1",
                "--jobs", "1", "--faults", "none", "--json", "--out", out.toString());
        return CliRun.distribution(Stream.concat(usual, Stream.of(limits)).toArray(String[]::new)).json();
    }

    @Test
    void aClusterIsLimitedBySimulatedTimeUnlessTheUserLimitsDeliveries() {
        Map<?, ?> byDefault = cluster();
        assertEquals(Map.of("time-limit", 1L), byDefault.get("endedBy"));
        assertEquals(90, seconds(byDefault, "meanSeconds"), 1);

        assertEquals(Map.of("delivery-limit", 1L), cluster("--max-deliveries", "500").get("endedBy"));
    }

    @Test
    void commandsWaitUntilTheSystemIsReady() {
        for (String timing : List.of("simulated", "asynchronous")) {
            Map<?, ?> json = fuzz("patient", "--executions 20 --json --timing " + timing).json();

            assertEquals("passed", json.get("outcome"), json.toString());
            assertEquals(List.of(), json.get("unchecked"));
            assertTrue(seconds(json, "shortestSeconds") >= 180, json.toString());
        }
    }

    @Test
    void simulatedTimeCountsFromReadiness() {
        Map<?, ?> ofScenario = fuzz("timed", "--executions 5 --json").json();
        assertEquals(Map.of("time-limit", 5L), ofScenario.get("endedBy"));
        assertEquals(300, seconds(ofScenario, "meanSeconds"), 1);

        Map<?, ?> ofOption = fuzz("timed", "--executions 5 --simulated-time 10s --json").json();
        assertEquals(190, seconds(ofOption, "meanSeconds"), 1);
    }

    @Test
    void aSystemThatIsNeverReadyHasCheckedNothing() {
        CliRun run = fuzz("hopeless", "--executions 2");

        assertEquals(ExitCode.INCONCLUSIVE, run.exit(), run.toString());
        assertEquals("heddle: the search checked nothing: the readyWhen condition never became true; correct it, or"
                + " fix the application's startup\n", run.err());
    }

    @Test
    void aServerThatNeverStartsIsNotBlamedOnReadyWhen() {
        CliRun run = fuzz("deafServer", "--executions 1");

        assertEquals(ExitCode.INCONCLUSIVE, run.exit(), run.toString());
        assertTrue(run.err().contains("checked nothing: a server never accepted clients"), run.err());
    }

    @Test
    void aScheduleCannotSendACommandBeforeTheSystemIsReady() throws IOException {
        Map<?, ?> json = fuzz("unanswered", "--executions 20 --json").json();
        Path minimized = Path.of((String) ((Map<?, ?>) json.get("minimized")).get("schedule"));
        Path early = out.resolve("early.schedule");
        Files.writeString(early, Files.readString(minimized).replaceFirst("at \\S+ command", "at 1s command"));

        CliRun replay = CliRun.withTestClasses("replay", early.toString());
        assertEquals(ExitCode.DIVERGED, replay.exit(), replay.toString());
        assertTrue(replay.out().contains("the system is not ready yet"), replay.out());
    }
}
