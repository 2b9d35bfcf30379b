package dev.heddle.runner.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.Shard;
import dev.heddle.runner.embedded.EmbeddedSuite;
import dev.heddle.runner.result.ResultFile;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.result.SuiteSummary;
import dev.heddle.runner.save.RunSummary;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.TestVerdict.Warning;
import dev.heddle.runner.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The warnings for threads that die or stay blocked. */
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

    private static Warning warning(String test) {
        return verdicts.stream().filter(one -> one.test().equals(test)).findAny().orElseThrow().warnings().get(0);
    }

    @Test
    void onlyTheTestsThatStartedAFailingThreadGetAWarning() {
        assertTrue(verdicts.stream().allMatch(TestVerdict::hasPassed));
        assertEquals(Map.of("alwaysDiesAfterTheTest", "thread-died", "sometimesDies", "thread-died",
                "sometimesMissesItsSignal", "thread-blocked", "needsAnAbandonedLock", "thread-deadlocked",
                "deadlocks", "thread-deadlocked"),
                verdicts.stream().filter(one -> !one.warnings().isEmpty())
                        .collect(Collectors.toMap(TestVerdict::test, one -> one.warnings().get(0).type())));
        assertEquals("has a thread that dies in all 12 schedules",
                warning("alwaysDiesAfterTheTest").reason().message());
    }

    @Test
    void theSavedScheduleShowsTheWarning() throws ClassNotFoundException {
        String test = "sometimesMissesItsSignal";
        TestVerdict replayed =
                run(List.of(test), Map.of("heddle.schedule", warning(test).files().schedule().toString())).get(0);

        assertTrue(replayed.failsBuild());
        assertEquals("has a thread that stays blocked in its saved schedule", replayed.message());
    }

    @Test
    void aSettingMakesWarningsFail() throws ClassNotFoundException {
        assertEquals(Status.FLAKY, run(List.of("sometimesDies"),
                Map.of("heddle.failOnWarnings", "true", "heddle.jobs", "1")).get(0).status());
    }

    @Test
    void allReportsShowTheWarningsOfAShard(@TempDir Path out) throws IOException {
        RunResult result = RunResult.ofSuite(Verdict.PASS, Shard.WHOLE, new SuiteSummary(0, verdicts));
        List<TestVerdict> read = ResultFile.read(ResultFile.write(result, out)).suite().orElseThrow().verdicts();
        RunSummary summary = new RunSummary(read, out);
        RunSummary.writeXml(read, out);

        assertEquals("12 tests, 12 schedules each: 12 passed; 5 warnings", summary.summary());
        for (Path report : List.of(summary.writePage(Verdict.PASS), summary.writeMarkdown(Verdict.PASS),
                out.resolve("TEST-" + CLASS + ".xml"))) {
            assertTrue(Files.readString(report).contains("worker throws AssertionError: late"), report.toString());
        }
    }
}
