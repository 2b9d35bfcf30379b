package dev.heddle.cli.stored;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.report.json.JsonMapper;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code merge} reads the results of earlier releases. */
class StoredResultsTest {
    private static final String LACKS = "these results lack evidence that a pass needs";

    @TempDir
    private Path out;

    static List<Integer> versions() throws IOException {
        return StoredFiles.versionsOf("result");
    }

    private CliRun merge(int version, String name) {
        return CliRun.distribution("merge", directory(version, name).toString(), "--json", "--out", out.toString());
    }

    private static Path directory(int version, String name) {
        return StoredFiles.ROOT.resolve("result-" + version).resolve(name);
    }

    private static Object at(Object json, String path) {
        Object value = json;
        for (String name : path.split("\\.", -1)) {
            value = value instanceof List<?> list ? list.get(Integer.parseInt(name)) : ((Map<?, ?>) value).get(name);
        }
        return value;
    }

    /** Asserts that some keys of the output have the values of some members of the stored search. */
    private static void assertKept(int version, String name, CliRun merged, Map<String, String> members)
            throws IOException {
        String text = Files.readString(directory(version, name).resolve("result-1-of-1.json"));
        Object search = at(JsonMapper.parse(text), "result.search");
        members.forEach((key, member) -> assertEquals(at(search, member).toString(),
                String.valueOf(at(merged.json(), key)), key));
    }

    @ParameterizedTest
    @MethodSource("versions")
    void aFailureKeepsItsSchedulesAndCounts(int version) throws IOException {
        CliRun merged = merge(version, "failed");

        assertEquals(ExitCode.VIOLATION, merged.exit(), merged::toString);
        assertEquals("no-ball-from-nowhere", at(merged.json(), "violation.invariant"));
        assertEquals(directory(version, "failed").resolve("minimized.schedule").toString(),
                at(merged.json(), "minimized.schedule"));
        assertFalse(merged.explanation().isEmpty());
        assertKept(version, "failed", merged, Map.of(
                "executions", "evidence.tally.executions",
                "deliveries", "evidence.tally.deliveries",
                "found.execution", "failures.0.found.execution",
                "minimized.replays", "failures.0.minimized.effort.replays"));
    }

    @ParameterizedTest
    @MethodSource("versions")
    void aWarningIsAQuestion(int version) throws IOException {
        CliRun merged = merge(version, "warned");

        assertEquals(ExitCode.INCONCLUSIVE, merged.exit(), merged::toString);
        assertEquals("survives-restart", at(merged.json(), "warnings.0.invariant"));
        assertTrue(merged.err().contains("1 question is open"), merged::toString);
        assertEquals(version < 13, merged.err().contains(LACKS), merged::toString);
        assertEquals(version < 10, merged.err().contains("effect of each listed write"), merged::toString);
        assertKept(version, "warned", merged, Map.of("executions", "evidence.tally.executions"));
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 12})
    void aPassThatHasAllEvidenceStillPasses(int version) {
        CliRun merged = merge(version, "passed");

        assertEquals(ExitCode.OK, merged.exit(), merged::toString);
        assertEquals(5L, merged.json().get("executions"));
    }

    @ParameterizedTest
    @CsvSource({"7, did not record which trials a pass needs", "12, did not count the commands that got no reply"})
    void aPassThatLacksEvidenceIsInconclusiveAndKeepsItsTrials(int version, String reason) {
        CliRun merged = merge(version, "swept");

        assertEquals(ExitCode.INCONCLUSIVE, merged.exit(), merged::toString);
        assertTrue(merged.err().contains(LACKS) && merged.err().contains(reason), merged::toString);
        assertEquals(14L, at(merged.json(), "sweep.singleFaults.passed"), merged::toString);
    }

    @Test
    void aViolationThatAnEarlierReleaseHasExcusedDoesNotPass() {
        CliRun merged = merge(12, "excused");

        assertEquals(ExitCode.INCONCLUSIVE, merged.exit(), merged::toString);
        assertTrue(merged.err().contains("excused any violation after the known defect long-pause"), merged::toString);
        assertEquals("one-singleton", at(merged.json(), "warnings.0.invariant"));
        assertEquals(12L, merged.json().get("executions"));
    }

    @ParameterizedTest
    @CsvSource({
        "7,  tests-failed, 10, Broken#adds,  failed,       expected: <3>",
        "12, tests-failed, 10, Broken#adds,  failed,       expected: <3>",
        "7,  tests-warned, 14, Dying#starts, inconclusive, 1 question is open",
        "12, tests-warned, 14, Dying#starts, inconclusive, 1 question is open",
        "7,  tests-raced,  14, Racy#counts,  passed,       only listed the data race on the field Racy.count",
        "12, tests-raced,  14, Racy#counts,  passed,       only listed the data race on the field Racy.count"})
    void testsKeepTheirVerdicts(int version, String name, int exit, String test, String outcome, String message) {
        CliRun merged = merge(version, name);

        assertEquals(exit, merged.exit(), merged::toString);
        assertEquals(test, at(merged.json(), "tests.0.name"));
        assertEquals(outcome, at(merged.json(), "tests.0.outcome"));
        assertEquals("passed", at(merged.json(), "tests.1.outcome"));
        assertEquals(3L, at(merged.json(), "tests.1.executions"));
        assertTrue((merged.out() + merged.err()).replace("\\u003c", "<").contains(message), merged::toString);
    }
}
