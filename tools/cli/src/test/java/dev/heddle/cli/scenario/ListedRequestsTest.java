package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
import org.junit.jupiter.params.provider.ValueSource;

/** A list of requests is its own specification. */
@Tag("long")
class ListedRequestsTest {

    private static final String MISTAKE = "--bug mistake";

    @TempDir
    private Path out;

    private CliRun fuzz(String scenario, String options) {
        return CliRun.fuzzCase("ListedServices#" + scenario, out, ("--executions 8 " + options).strip());
    }

    private static Map<?, ?> member(Map<?, ?> json, String key) {
        return (Map<?, ?>) json.get(key);
    }

    private static List<Object> warnings(CliRun run) {
        return ((List<?>) run.json().get("warnings")).stream()
                .<Object>map(warning -> ((Map<?, ?>) warning).get("invariant")).toList();
    }

    private static Path minimized(CliRun run) {
        return Path.of((String) member(run.json(), "minimized").get("schedule"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            counter     | isolation              | GET /count: count is 1, not 2
            shop        | isolation              | warehouse: left is -1, not 0
            seats       | isolation              | also has {guest="ann"}
            hanging     | isolation              | gets no reply
            stored      | survives-restart       | GET /count: count is 0, not 1
            stuckWorker | no-recurring-exception | FileAlreadyExistsException
            """)
    void aMistakeFailsAndItsScheduleBecomesARegressionTest(String scenario, String check, String detail)
            throws IOException {
        CliRun run = fuzz(scenario, MISTAKE + " --json");
        assertEquals(ExitCode.VIOLATION, run.exit(), run::toString);
        assertEquals(check, member(run.json(), "violation").get("invariant"));
        assertTrue(((String) member(run.json(), "violation").get("detail")).contains(detail), run::toString);
        assertEquals(true, member(run.json(), "minimized").get("verified"));

        Path fixed = Files.writeString(
                out.resolve("fixed.schedule"), Files.readString(minimized(run)).replace("bugs: mistake\n", ""));
        CliRun replay = CliRun.withTestClasses("replay", fixed.toString(), "--as-test");
        assertEquals(ExitCode.OK, replay.exit(), replay::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"counter", "shop", "stored", "charging", "stuckWorker", "queueing", "stopwatch",
        "retrying", "seats"})
    void aCorrectServicePassesWithoutQuestions(String scenario) {
        CliRun run = fuzz(scenario, "--json");
        assertEquals(ExitCode.OK, run.exit(), run::toString);
        assertEquals(List.of(), warnings(run), run::toString);
    }

    @Test
    void aPassNamesItsComparisons() {
        CliRun run = fuzz("stored", "");
        assertTrue(run.out().contains("of overlapping requests and 1 restart were compared"), run::toString);
    }

    @Test
    void anOverlapIsShownInTwoColumnsWithItsDifferences() {
        List<String> lines = fuzz("shop", MISTAKE + " --json").explanation();
        assertTrue(lines.get(1).startsWith("  Trigger: no fault, but buy "), lines::toString);
        assertTrue(lines.stream().anyMatch(line -> line.matches(" +A: buy +\\| B: buy")), lines::toString);
        assertTrue(lines.stream().anyMatch(line -> line.matches(" +\\d+\\. +\\| warehouse gets take.*")));
        assertEquals("  Compared with A then B: warehouse: left is -1, not 0.", lines.get(lines.size() - 1));
    }

    @ParameterizedTest
    @CsvSource({"forgetful, '', survives-restart", "charging, --bug mistake, atomicity",
        "countsReads, '', idempotence"})
    void behaviorThatMayBeIntendedIsAQuestion(String scenario, String bug, String check) {
        CliRun run = fuzz(scenario, "--json " + bug);
        assertEquals(ExitCode.INCONCLUSIVE, run.exit(), run::toString);
        assertEquals(List.of(check), warnings(run), run::toString);
        Map<?, ?> warning = (Map<?, ?>) ((List<?>) run.json().get("warnings")).get(0);
        assertTrue(Files.exists(Path.of((String) warning.get("report"))));
        CliRun replay = CliRun.withTestClasses("replay", (String) warning.get("schedule"));
        assertEquals(ExitCode.VIOLATION, replay.exit(), replay::toString);
    }

    @Test
    void aQuestionCanFailTheRunUntilItIsAccepted() throws IOException {
        Path kept = out.resolve("kept");
        String strict = "--fail-on-warnings --no-minimize --regressions " + Files.createDirectory(kept);
        assertEquals(ExitCode.VIOLATION, fuzz("forgetful", strict).exit());
        fuzz("forgetful", strict + " --write-accepted");
        assertTrue(Files.readString(kept.resolve("accepted-failures.txt")).contains("all state is kept in memory"));
        assertEquals(ExitCode.OK, fuzz("forgetful", strict).exit());
    }

    @Test
    void anEntryWithAnExactDifferenceCoversJustThat() throws IOException {
        String entry = """
                dev.heddle.cases.ListedServices#forgetful
                  fails with survives-restart state kept in memory: GET /count: count is 0, not 1 (c6476d34)
                """;
        Path accepted = Files.writeString(out.resolve("accepted.txt"), entry);
        assertEquals(ExitCode.OK, fuzz("forgetful", "--accept " + accepted).exit());
        Files.writeString(accepted, entry.replace("not 1", "not 7"));
        assertEquals(ExitCode.INCONCLUSIVE, fuzz("forgetful", "--accept " + accepted).exit());
    }

    @Test
    void oneRunReportsAFailureAndAQuestion() {
        CliRun run = fuzz("forgetful", MISTAKE + " --json --no-minimize");
        assertEquals("isolation", member(run.json(), "violation").get("invariant"));
        assertEquals(List.of("survives-restart"), warnings(run));
    }

    @Test
    void theComparisonsGoOnAfterAViolationIfOnlyTimeLimitsTheSearch() {
        CliRun run = CliRun.fuzzCase("ListedServices#startsOnce", out, "--time 10m --json --no-minimize");
        assertEquals("no-uncaught-exception", member(run.json(), "violation").get("invariant"), run::toString);
        assertEquals(List.of("idempotence"), warnings(run), run::toString);
    }

    @Test
    void aFailureThatEndsTheComparisonsSaysWhatIsLeft() {
        String left = "1 restart, which the search did not compare with serial runs";
        CliRun run = fuzz("startsOnce", "--no-minimize");
        assertTrue(run.out().replaceAll("\\s+", " ").contains(left), run::toString);
        assertTrue(fuzz("startsOnce", "--no-minimize --json").json().get("notCovered").toString().contains(left));
        assertFalse(fuzz("startsOnce", "--no-minimize --json --keep-going").out().contains(left));
    }

    @Test
    void aServerErrorInASerialRunFailsWithItsException() {
        CliRun run = fuzz("broken", "");
        assertEquals(ExitCode.VIOLATION, run.exit(), run::toString);
        assertTrue(run.out().contains("no-server-error violated: GET /count gets 500 in a serial run without faults;"
                + " it logs java.lang.NumberFormatException"), run::toString);
    }

    @Test
    void aFailedSearchAlsoSaysWhatItsComparisonsCannotSee() {
        CliRun run = fuzz("broken", "--no-minimize");
        assertTrue(run.out().contains("not checked: the effect of POST /count"), run::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            writesOnce  | POST /count gets 500 when it is sent twice, even without an overlap
            writesAlone | POST /count gets 500 when it overlaps with itself
            """)
    void anOverlapIsBlamedOnlyForAnErrorThatNoSerialOrderHas(String scenario, String words) {
        CliRun run = fuzz(scenario, "--json --no-minimize");
        Map<?, ?> warning = (Map<?, ?>) ((List<?>) run.json().get("warnings")).get(0);
        assertTrue(((String) warning.get("detail")).startsWith(words), run::toString);
    }

    @Test
    void serialRunsThatDisagreeAreInconclusive() {
        CliRun run = fuzz("moody", "");
        assertEquals(ExitCode.INCONCLUSIVE, run.exit(), run::toString);
        assertTrue(run.err().contains("'POST /count' gets 200 in one serial run, and gets 409 in another"), run::err);
    }

    @Test
    void anExpiredTokenIsRenewedAndEntersNoFile() throws IOException {
        CliRun run = fuzz("guarded", "--json");
        assertEquals("isolation", member(run.json(), "violation").get("invariant"), run::toString);
        // A slow search also leaves a directory with its checkpoint.
        try (Stream<Path> files = Files.walk(minimized(run).getParent())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
                // Each token begins with its encoded header.
                assertFalse(bytes.contains("eyJhbGciOiAiUlMyNTYifQ"), file::toString);
            }
        }
    }

    @Test
    void theFindingsDoNotDependOnTheNumberOfWorkers() throws IOException {
        String[] arguments = {"fuzz", "dev.heddle.cases.ListedServices#forgetful", "--seed", "1", "--executions", "8",
            "--bug", "mistake", "--json", "--out", out.toString(), "--jobs", "2"};
        assertEquals(Files.readString(minimized(fuzz("forgetful", MISTAKE + " --json"))),
                Files.readString(minimized(CliRun.withTestClasses(arguments))));
    }
}
