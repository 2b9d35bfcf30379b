package dev.heddle.runner.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.Shard;
import dev.heddle.runner.embedded.EmbeddedSuite;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.result.ResultFile;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.result.SuiteSummary;
import dev.heddle.runner.save.AcceptedFailures;
import dev.heddle.runner.save.RunSummary;
import dev.heddle.runner.verdict.SharedCauses;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.TestVerdict.Warning;
import dev.heddle.runner.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The questions about threads that die, stay blocked or race. */
class ThreadWarningsTest {
    private static final String CLASS = "dev.heddle.awkward.threads.FailingThreads";

    private static List<TestVerdict> verdicts;

    @BeforeAll
    static void search() throws ClassNotFoundException {
        verdicts = run(List.of(), Map.of("heddle.jobs", "1"));
    }

    private static List<TestVerdict> run(List<String> tests, Map<String, String> settings)
            throws ClassNotFoundException {
        return EmbeddedSuite.simulate(Class.forName(CLASS), tests, 12, settings::get);
    }

    private static TestVerdict verdict(String test) {
        return verdicts.stream().filter(one -> one.test().equals(test)).findAny().orElseThrow();
    }

    private static Warning warning(String test) {
        return verdict(test).warnings().get(0);
    }

    @Test
    void onlyTheTestsThatStartedAFailingThreadGetAQuestion() {
        verdicts.forEach(one -> assertEquals(
                one.warnings().isEmpty() ? Status.PASSED : Status.INCONCLUSIVE, one.status(), one.test()));
        assertEquals(Map.of("alwaysDiesAfterTheTest", "thread-died", "sometimesDies", "thread-died",
                "diesInFourWays", "thread-died", "sometimesMissesItsSignal", "thread-blocked",
                "needsAnAbandonedLock", "thread-deadlocked", "deadlocks", "thread-deadlocked",
                "racesOnAField", "data-race"),
                verdicts.stream().filter(one -> !one.warnings().isEmpty())
                        .collect(Collectors.toMap(TestVerdict::test, one -> one.warnings().get(0).type())));
        assertEquals("has a thread that dies in all 12 schedules", verdict("alwaysDiesAfterTheTest").message());
        assertEquals(ExitCode.INCONCLUSIVE, Verdict.ofTests(verdicts, false, "").exit());
    }

    @Test
    void eachFindingIsOneQuestion() {
        assertEquals(4, verdict("diesInFourWays").warnings().size());
        assertEquals(1, verdict("deadlocks").warnings().size());
        assertEquals(".accepts(\"data-race on FailingThreads.count\") // all tests",
                warning("racesOnAField").accept().orElseThrow());
    }

    @Test
    void thePrintedLinesAcceptTheirQuestionsAndNoOthers(@TempDir Path out) throws Exception {
        String open = verdict("diesInFourWays").warnings().get(2).accept().orElseThrow();
        Path list = Files.write(out.resolve("list.txt"), verdicts.stream().map(EmbeddedSuite::lines)
                .flatMap(List::stream).filter(line -> line.contains(".accepts(") && !line.contains(open)).toList());

        List<TestVerdict> again = run(List.of(), Map.of("heddle.accept", list.toString(), "heddle.jobs", "1"));

        assertEquals(List.of(open), again.stream().flatMap(one -> one.warnings().stream())
                .map(question -> question.accept().orElseThrow()).toList());
        assertEquals(List.of("diesInFourWays"),
                again.stream().filter(one -> one.status() != Status.PASSED).map(TestVerdict::test).toList());
    }

    @Test
    void writeAcceptedAcceptsQuestions(@TempDir Path out) throws Exception {
        List<String> tests = List.of("sometimesDies");
        String list = out.resolve("list.txt").toString();
        run(tests, Map.of("heddle.accept", list, "heddle.writeAccepted", "true", "heddle.jobs", "1"));

        TestVerdict accepted = run(tests, Map.of("heddle.accept", list, "heddle.jobs", "1")).get(0);

        assertEquals(Status.PASSED, accepted.status());
        assertTrue(accepted.details().get(0)
                .startsWith("accepted: thread-died with NumberFormatException at FailingThreads.sometimesDies+0, in "));
    }

    @Test
    void theSavedScheduleShowsTheQuestion() throws ClassNotFoundException {
        String test = "sometimesMissesItsSignal";
        TestVerdict replayed =
                run(List.of(test), Map.of("heddle.schedule", warning(test).files().schedule().toString())).get(0);

        assertTrue(replayed.isFailure());
        assertEquals("has a thread that stays blocked in its saved schedule", replayed.message());
    }

    @Test
    void aScheduleThatNamesOnlyTheLineOfItsProblemReplays(@TempDir Path out) throws Exception {
        String test = "sometimesDies";
        String saved = Files.readString(warning(test).files().schedule());
        String older = saved.replaceFirst("warning=thread-died-with-\\w+/", "warning=thread-died@");
        assertFalse(older.equals(saved), saved);
        Path file = Files.writeString(out.resolve("older.schedule"), older);

        TestVerdict replayed = run(List.of(test), Map.of("heddle.schedule", file.toString())).get(0);

        assertEquals("has a thread that dies in its saved schedule", replayed.message());
    }

    /** Returns the schedule of a test's question, as if the line that it names had moved since. */
    private static String moved(String test, Path out) throws IOException {
        String saved = Files.readString(warning(test).files().schedule());
        return Files.writeString(out.resolve("moved.schedule"), saved.replaceAll("\\.java:\\d+", ".java:1")).toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sometimesDies", "sometimesMissesItsSignal", "deadlocks"})
    void aReplayShowsAQuestionWhoseLineHasMoved(String test, @TempDir Path out) throws Exception {
        assertTrue(run(List.of(test), Map.of("heddle.schedule", moved(test, out))).get(0).isFailure());
    }

    @Test
    void aReplayShowsItsOwnQuestionAndTheOpenOnes(@TempDir Path out) throws Exception {
        List<String> lines = verdict("diesInFourWays").warnings().stream().map(one -> one.accept().orElseThrow())
                .toList();
        Path list = Files.write(out.resolve("list.txt"), lines.subList(0, 2));

        TestVerdict replayed = run(List.of("diesInFourWays"), Map.of("heddle.accept", list.toString(),
                "heddle.schedule", warning("diesInFourWays").files().schedule().toString())).get(0);

        assertEquals(List.of(lines.get(0), lines.get(2), lines.get(3)),
                replayed.warnings().stream().map(one -> one.accept().orElseThrow()).toList());
    }

    @Test
    void aRaceIsExplainedOnceAndOneLineAcceptsItForAllTests(@TempDir Path out) throws Exception {
        Path list = Files.createFile(out.resolve("list.txt"));
        SuiteSummary asked = runRaces(list, false);
        SharedCauses terminal = new SharedCauses();
        List<String> printed = asked.verdicts().stream().map(terminal::add).flatMap(List::stream).toList();

        assertEquals("4 tests, 12 schedules each: 4 inconclusive; 1 question",
                new RunSummary(asked.verdicts(), out).summary());
        assertEquals(1, asked.verdicts().stream().filter(one -> one.details().size() > 1).count());
        assertEquals(asked.verdicts().get(0).lines(), printed);

        Files.write(list, printed.stream().filter(line -> line.contains(".accepts(")).toList());
        assertTrue(runRaces(list, false).verdicts().stream().allMatch(TestVerdict::hasPassed));

        Files.delete(list);
        runRaces(list, true);
        assertEquals(Set.of(AcceptedFailures.ALL_TESTS), AcceptedFailures.read(list, false).entries().keySet());
    }

    private static SuiteSummary runRaces(Path list, boolean writes) throws ClassNotFoundException {
        String name = "dev.heddle.awkward.threads.SharesARace";
        Map<String, String> settings = Map.of("heddle.executions", "12", "heddle.jobs", "1",
                "heddle.accept", list.toString(), "heddle.writeAccepted", String.valueOf(writes));
        return EmbeddedSuite.start(Map.of(Class.forName(name), List.of(), Class.forName(name + "$Again"), List.of()),
                List.of(), settings::get).result().join().suite().orElseThrow();
    }

    @Test
    void aSettingMakesQuestionsFail() throws ClassNotFoundException {
        assertEquals(Status.FLAKY, run(List.of("sometimesDies"),
                Map.of("heddle.failOnWarnings", "true", "heddle.jobs", "1")).get(0).status());
    }

    @Test
    void allReportsShowTheQuestionsOfAShard(@TempDir Path out) throws IOException {
        Verdict verdict = Verdict.ofTests(verdicts, true, "");
        RunResult result = RunResult.ofSuite(verdict, Shard.WHOLE, new SuiteSummary(0, verdicts));
        List<TestVerdict> read = ResultFile.read(ResultFile.write(result, out)).suite().orElseThrow().verdicts();
        RunSummary summary = new RunSummary(read, out);
        RunSummary.writeXml(read, out);

        assertEquals("14 tests, 12 schedules each: 7 inconclusive, 7 passed; 10 questions", summary.summary());
        for (Path report : List.of(summary.writePage(verdict, List.of()), summary.writeMarkdown(verdict, List.of()),
                out.resolve("TEST-" + CLASS + ".xml"))) {
            String text = Files.readString(report);
            assertTrue(text.contains("worker throws IllegalStateException: late"), report::toString);
            assertTrue(text.contains("FailingThreads.diesInFourWays+3"), report::toString);
        }
    }
}
