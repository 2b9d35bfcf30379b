package dev.heddle.scoreboard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.scoreboard.BugTable.Attempt;
import dev.heddle.scoreboard.Score.Counts;
import dev.heddle.scoreboard.Score.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scoreboard judges searches correctly, and its recorded scores are complete. No test here runs a search. */
class ScoreboardTest {
    private static final Path MODULE = Path.of(System.getProperty("basedir", "."));
    private static final BugTable TABLE = BugTable.parse("""
            quick bug fixed
            known-miss bug
            jar = ${kafka}
            cd shop
            tuning bug safety,test-passes:AssertionError 100 fuzz Shop \\
                --classpath=${jar}
            correct fixed - 10 fuzz Shop
            """, "/old/a.jar");

    @Test
    void rowHasItsDirectoryAndVariables() {
        assertEquals(new BugRow.Command("shop", List.of("fuzz", "Shop", "--classpath=/old/a.jar"), 100),
                TABLE.rows().get(0).command());
    }

    @Test
    void quickPartHasOnlyTheFirstSeed() {
        assertEquals(List.of(1, 2, 3, 4, 5, 1), TABLE.select(List.of()).stream().map(Attempt::seed).toList());
        assertEquals(List.of(1, 1), TABLE.select(List.of("quick")).stream().map(Attempt::seed).toList());
    }

    @ParameterizedTest
    @CsvSource({"FOUND, true", "PASSED, true", "MISSED, false", "WRONG, false"})
    void missIsNeverExpectedEvenIfRecorded(Result result, boolean accepted) {
        Counts counts = new Counts(result, 3, 40);
        assertEquals(accepted, result.mayBeExpected());
        assertEquals(accepted, Scoreboard.exactCountProblem(counts, Optional.of(counts)).isEmpty());
        assertTrue(Scoreboard.exactCountProblem(counts, Optional.of(new Counts(result, 3, 41))).isPresent());
    }

    @Test
    void knownMissMayRequireASeed() {
        BugTable table = BugTable.parse("known-miss rare 4\nknown-miss lost", "");
        assertEquals(List.of("rare", "lost"), table.knownMisses());
        assertEquals(Map.of("rare", 4), table.requiredSeeds());
    }

    @Test
    void unknownNameIsAnError() {
        assertThrows(IllegalArgumentException.class, () -> TABLE.select(List.of("bog")));
    }

    @ParameterizedTest
    @CsvSource({
        "bug, 10, safety, FOUND", "bug, 130, safety, FOUND", "bug, 10, test-passes AssertionError@Shop.java:7, FOUND",
        "bug, 10, safety-of-reads, WRONG", "bug, 10, test-passes NullPointerException@Shop.java:7, WRONG",
        "bug, 11, safety, WRONG", "bug, 0,, MISSED", "bug, 13,, WRONG",
        "fixed, 0,, PASSED", "fixed, 2,, WRONG", "fixed, 10, safety, WRONG"
    })
    void onlyTheExpectedViolationCounts(String name, int exit, String signature, Result result) throws IOException {
        BugRow row = TABLE.select(List.of(name)).get(0).row();
        assertEquals(new Counts(result, 3, 40), MeasuredSearch.counts(
                row, exit, "{\"executions\":3,\"deliveries\":40}", Optional.ofNullable(signature)));
    }

    @Test
    void searchWithoutCountsIsWrong() throws IOException {
        assertEquals(Result.WRONG, MeasuredSearch.counts(TABLE.rows().get(0), 0, "", Optional.empty()).result());
    }

    @Test
    void executionsOfTestEndAtItsFirstFailure() throws IOException {
        String json = "{\"tests\":[{\"executions\":100,\"execution\":4}]}";
        assertEquals(5, MeasuredSearch.counts(TABLE.rows().get(0), 10, json, Optional.of("safety")).executions());
    }

    @Test
    void warningCountsAsFound() throws IOException {
        String json = "{\"tests\":[{\"executions\":100,\"warnings\":[{\"execution\":4}]}]}";
        assertEquals(new Counts(Result.FOUND, 5, 0),
                MeasuredSearch.counts(TABLE.rows().get(0), 0, json, Optional.of("safety")));
    }

    @Test
    void aKnownDefectDoesNotCountInAnotherRow() throws IOException {
        String json = "{\"executions\":9,\"warnings\":[{\"execution\":4,\"knownDefect\":\"two-crashes\"}]}";
        assertEquals(new Counts(Result.MISSED, 9, 0),
                MeasuredSearch.counts(TABLE.rows().get(0), 0, json, Optional.empty()));
    }

    @Test
    void renewedFileKeepsItsCommentsAndLosesObsoleteRows(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("scores"), "# why\nbug 1 missed 9 9 9\ngone 1 found 1 1 1\n");
        Score renewed = Score.parse("bug 1 found 2 30 4.5");
        Scores.read(file).with(renewed).write(file, TABLE);
        assertEquals(List.of("# why", renewed.line()), Files.readAllLines(file));
    }

    @Test
    void comparisonHasGeometricMeansAndNamesLostBugs() {
        ScoreComparison comparison = new ScoreComparison(TABLE.select(List.of()),
                scores("bug 1 found 1 10 1", "bug 2 found 4 20 2", "bug 3 found 16 40 4"),
                scores("bug 1 missed 100 900 6", "bug 2 missed 100 900 6", "bug 3 missed 100 900 6"));
        assertEquals("bug 3 > 0 of 3 4.0 > 100.0 20 > 900 2.0 > 6.0 3.00",
                comparison.lines().get(2).replaceAll(" +", " "));
        assertEquals(List.of("bug"), comparison.lost());
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            bug,   false, FOUND FOUND,                      UNDECIDED,        true
            bug,   false, FOUND MISSED FOUND MISSED,        UNDECIDED,        true
            bug,   false, FOUND FOUND FOUND,                FOUND,            false
            bug,   false, MISSED MISSED FOUND FOUND FOUND,  FOUND,            false
            bug,   false, MISSED MISSED MISSED,             MISSED,           true
            bug,   false, FOUND FOUND MISSED MISSED MISSED, MISSED,           true
            bug,   false, FOUND FOUND FOUND WRONG,          WRONG,            true
            bug,   true,  MISSED FOUND MISSED MISSED,       KNOWN_MISS,       false
            bug,   true,  FOUND FOUND FOUND,                NO_LONGER_MISSED, false
            bug,   true,  MISSED WRONG,                     WRONG,            true
            fixed, false, PASSED,                           PASSED,           false
            fixed, false, WRONG,                            WRONG,            true
            """)
    void mostSeedsDecideARow(String name, boolean isKnownMiss, String results, RowVerdict expected, boolean fails) {
        BugRow row = TABLE.select(List.of(name)).get(0).row();
        List<Result> resultsSoFar = Stream.of(results.split(" ")).map(Result::valueOf).toList();
        RowVerdict verdict = RowVerdict.of(row, isKnownMiss, resultsSoFar);
        assertEquals(expected, verdict);
        assertEquals(fails, verdict.fails());
    }

    @Test
    void eachSearchIsInExactlyOneShard() throws IOException {
        BugTable table = checkedInTable();
        List<Attempt> all = table.select(List.of());
        List<Attempt> inShards =
                Stream.of("1/3", "2/3", "3/3").flatMap(shard -> table.select(List.of(shard)).stream()).toList();
        assertEquals(all.size(), inShards.size());
        assertTrue(inShards.containsAll(all));
        assertThrows(IllegalArgumentException.class, () -> table.select(List.of("4/3")));
    }

    @Test
    void knownMissesNameBugs() throws IOException {
        assertEquals(List.of("bug"), TABLE.knownMisses());
        BugTable table = checkedInTable();
        List<String> bugs =
                table.rows().stream().filter(row -> row.group() != BugRow.Group.CORRECT).map(BugRow::name).toList();
        assertTrue(bugs.containsAll(table.knownMisses()), table.knownMisses()::toString);
    }

    @Test
    void quickRowsHaveCountsAndExpectNoMiss() throws IOException {
        Scores recorded = Scores.read(MODULE.resolve("quick.txt"));
        for (Attempt attempt : checkedInTable().select(List.of("quick"))) {
            Result expected = attempt.row().group() == BugRow.Group.CORRECT ? Result.PASSED : Result.FOUND;
            Optional<Result> result = recorded.of(attempt).map(score -> score.counts().result());
            assertEquals(Optional.of(expected), result, attempt.row().name());
        }
    }

    @Test
    void baselineIsComplete() throws IOException {
        List<Attempt> all = checkedInTable().select(List.of());
        Scores baseline = Scores.read(MODULE.resolve("baseline.txt"));
        assertEquals(List.of(), all.stream().filter(one -> baseline.of(one).isEmpty())
                .map(one -> one.row().name()).distinct().toList(), "measure these with --baseline");
        assertTrue(baseline.all().stream().allMatch(score -> all.stream().anyMatch(
                one -> one.row().name().equals(score.name()))), "a row of the baseline was removed from bugs.txt");
    }

    private static BugTable checkedInTable() throws IOException {
        return BugTable.parse(Files.readString(MODULE.resolve("bugs.txt")), ".");
    }

    private static Scores scores(String... lines) {
        return new Scores(Stream.of(lines).map(Score::parse).toList());
    }
}
