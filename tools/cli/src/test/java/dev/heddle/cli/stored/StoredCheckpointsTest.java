package dev.heddle.cli.stored;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code --resume} goes on from the checkpoints of other builds. Each failed search has had ten executions. */
class StoredCheckpointsTest {
    private static final String FAILING = "--bug pong-eager --keep-going --executions ";

    @TempDir
    private Path run;

    static List<Integer> versions() throws IOException {
        return StoredFiles.versionsOf("checkpoint");
    }

    private CliRun resume(String options) {
        Stream<String> usual = Stream.of("fuzz", "pingpong", "--resume", run.toString(), "--jobs", "1", "--json");
        return CliRun.bundled(Stream.concat(usual, Stream.of(options.split(" "))).toArray(String[]::new));
    }

    private static Map<?, ?> object(CliRun resumed, String key) {
        return (Map<?, ?>) resumed.json().get(key);
    }

    private static long failures(CliRun resumed) {
        return (Long) ((Map<?, ?>) ((List<?>) resumed.json().get("distinct")).getFirst()).get("count");
    }

    private void replaceInAll(String prefix, String text, String replacement) throws IOException {
        for (Path file : StoredFiles.filesIn(run)) {
            if (file.getFileName().toString().startsWith(prefix)) {
                Files.writeString(file, Files.readString(file).replace(text, replacement));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("versions")
    void aSearchKeepsItsFailuresAndCountsAndGoesOn(int version) throws IOException {
        StoredFiles.copy("checkpoint-" + version + "/failed", run);

        CliRun same = resume(FAILING + "10 --no-minimize");
        CliRun longer = resume(FAILING + "20 --no-minimize");

        assertEquals(ExitCode.VIOLATION, same.exit(), same::toString);
        assertTrue(same.err().contains("with another release of Heddle"), same::toString);
        assertEquals(10L, same.json().get("executions"));
        assertEquals(8, failures(same));
        assertFalse(longer.err().contains("with another release of Heddle"), longer::toString);
        assertEquals(20L, longer.json().get("executions"));
        assertTrue(failures(longer) > 8, longer::toString);
        assertEquals(object(same, "found"), object(longer, "found"));
    }

    @ParameterizedTest
    @MethodSource("versions")
    void aFinishedMinimizationIsNotRepeated(int version) throws IOException {
        StoredFiles.copy("checkpoint-" + version + "/failed", run);
        // The minimizer would remove this command.
        String end = "at 0s command c1 -> ping serve";
        replaceInAll("minimized", "\n" + end + "\nat 0.", "\n" + end + "\n" + end + "\nat 0.");
        replaceInAll("minimized", "\\n" + end + "\\nat 0.", "\\n" + end + "\\n" + end + "\\nat 0.");
        resume(FAILING + "10 --no-minimize");

        CliRun resumed = resume(FAILING + "12");

        assertEquals(ExitCode.VIOLATION, resumed.exit(), resumed::toString);
        assertEquals(4, Files.readAllLines(run.resolve("minimized.schedule")).stream().filter(end::equals).count());
        assertFalse(resumed.explanation().isEmpty());
    }

    @Test
    void anInterruptedMinimizationIsRepeatedOnce() throws IOException {
        StoredFiles.copy("checkpoint-1/failed", run);
        Files.writeString(run.resolve("summary.json"), "{\"outcome\":\"interrupted\",\"exit\":130,\"message\":null}");

        Map<?, ?> first = object(resume(FAILING + 10), "minimized");
        Map<?, ?> second = object(resume(FAILING + 11), "minimized");

        assertTrue((Long) first.get("replays") > 0, first::toString);
        // Even the seconds are those of the first.
        assertEquals(first, second);
    }

    @Test
    void aFailureThatThisReleaseDoesNotReproduceStands() throws IOException {
        StoredFiles.copy("checkpoint-1/failed/checkpoint", run.resolve("checkpoint"));
        // The bug needs three balls, and this leaves one.
        for (String time : List.of("0s", "0.0002s", "0.01s")) {
            replaceInAll("failure-", "at " + time + " command c2 -> ping serve\\n", "");
        }

        CliRun resumed = resume(FAILING + 10);

        assertEquals(ExitCode.VIOLATION, resumed.exit(), resumed::toString);
        assertTrue(resumed.out().contains("replay it with the release that found it"), resumed::toString);
    }

    @Test
    void aPassNeedsAnExecutionOfThisRelease() throws IOException {
        StoredFiles.copy("checkpoint-1/passed", run);

        CliRun same = resume("--executions 5");
        CliRun again = resume("--executions 5");
        CliRun longer = resume("--executions 7");

        assertEquals(ExitCode.INCONCLUSIVE, same.exit(), same::toString);
        assertTrue(same.err().contains("all executions are from before the upgrade"), same::toString);
        assertEquals(ExitCode.INCONCLUSIVE, again.exit(), again::toString);
        assertEquals(ExitCode.OK, longer.exit(), longer::toString);
        assertEquals(7L, longer.json().get("executions"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "remarks":[{ | "remarks":[{"topic":"RACE","subject":"","text":"Ping.n"},{  | listed the data race on Ping.n
            "remarks":[{ | "remarks":[{"topic":"STUCK","subject":"","text":"Ping:7"},{ | the blocked handler Ping:7
            "replies":0  | "replies":1                                                 | commands that got no reply
            """)
    void aSearchThatLacksEvidenceGoesOnButCannotPass(String text, String replacement, String reason)
            throws IOException {
        StoredFiles.copy("checkpoint-1/passed", run);
        replaceInAll("search", text, replacement);

        CliRun resumed = resume("--executions 7");

        assertEquals(ExitCode.INCONCLUSIVE, resumed.exit(), resumed::toString);
        assertTrue(resumed.err().replaceAll("\\s+", " ").contains(reason), resumed::toString);
        assertEquals(7L, resumed.json().get("executions"));
    }

    @Test
    void aJarOfTheUserIsComparedEvenIfItsNameBeginsWithHeddle() throws IOException {
        StoredFiles.copy("checkpoint-1/passed", run);
        replaceInAll("search", "jars\":\"heddle.jar", "jars\":\"heddle.jar, heddle-tests.jar");

        CliRun resumed = resume("--executions 7");

        assertEquals(ExitCode.USAGE, resumed.exit(), resumed::toString);
        assertTrue(resumed.err().contains("heddle-tests.jar"), resumed::toString);
    }

    @Test
    void aSearchThatHasEndedAtItsFailureKeepsItsCount() throws IOException {
        String options = "--bug pong-eager --seed 1 --no-minimize --executions 10";
        CliRun first = resume(options);
        replaceInAll("search", "the checksum of Heddle\":\"", "the checksum of Heddle\":\"0");

        CliRun upgraded = resume(options);
        CliRun again = resume(options);

        assertTrue(upgraded.err().contains("with another release of Heddle"), upgraded::toString);
        assertEquals(object(first, "found"), object(upgraded, "found"));
        assertEquals(first.json().get("executions"), upgraded.json().get("executions"));
        assertEquals(first.json().get("executions"), again.json().get("executions"));
    }

    @Test
    void aDamagedMinimizationIsRepeatedOnce() throws IOException {
        StoredFiles.copy("checkpoint-3/failed", run);
        replaceInAll("minimized-", "{\"heddleCheckpoint\"", "damage");

        CliRun first = resume(FAILING + 10);

        assertEquals(ExitCode.VIOLATION, first.exit(), first::toString);
        assertEquals(object(first, "minimized"), object(resume(FAILING + 11), "minimized"));
    }

    @Test
    void anEarlierMinimizationThatFoundOtherViolationsIsRepeated() throws IOException {
        StoredFiles.copy("checkpoint-1/failed", run);
        Files.copy(run.resolve("found.schedule"), run.resolve("other.schedule"));

        Map<?, ?> minimized = object(resume(FAILING + 10), "minimized");

        assertTrue((Long) minimized.get("replays") > 0, minimized::toString);
    }

    @Test
    void otherSettingsAreStillRefused() throws IOException {
        StoredFiles.copy("checkpoint-1/passed", run);

        CliRun resumed = resume("--executions 7 --classpath target/test-classes");

        assertEquals(ExitCode.USAGE, resumed.exit(), resumed::toString);
        assertTrue(resumed.err().contains("the list of jars was not set, and is now"), resumed::toString);
    }

    @Test
    @Tag("long")
    void allTrialsRunAgain() throws IOException {
        CliRun whole = sweep(run.resolve("whole"), 3);
        sweep(run.resolve("parts"), 2);
        Path index = run.resolve("parts/checkpoint/search.json");
        // Only an upgraded search would replace these results.
        Files.writeString(index, Files.readString(index).replace("\"status\":\"PASSED\"", "\"status\":\"FAILED\"")
                .replace("\"the checksum of Heddle\":\"", "\"the checksum of Heddle\":\"0"));

        CliRun resumed = sweep(run.resolve("parts"), 3);

        assertEquals(ExitCode.OK, resumed.exit(), resumed::toString);
        for (String key : List.of("executions", "deliveries", "sweep")) {
            assertEquals(whole.json().get(key), resumed.json().get(key), key);
        }
    }

    private static CliRun sweep(Path directory, int executions) {
        return CliRun.withTestClasses("fuzz", "dev.heddle.cases.SweptServices#correct", "--seed", "1", "--jobs", "1",
                "--resume", directory.toString(), "--json", "--executions", String.valueOf(executions));
    }
}
