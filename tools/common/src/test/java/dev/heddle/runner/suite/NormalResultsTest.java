package dev.heddle.runner.suite;

import static dev.heddle.system.suite.TestResult.Status.FAILED;
import static dev.heddle.system.suite.TestResult.Status.PASSED;
import static dev.heddle.system.suite.TestResult.Status.SKIPPED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestResult;
import dev.heddle.system.suite.TestSelection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NormalResultsTest {
    private static final TestSelection ALL = TestSelection.parse("C");
    private static final Map<String, String> SLOW_FIXTURE = overLimit(Set.of(TestProgress.FIXTURE));

    private final List<List<String>> runs = new ArrayList<>();

    private NormalResults plainly(Map<String, TestResult.Status> results) {
        return new NormalResults((selection, reason, limit) -> {
            runs.add(selection.tests());
            return results.keySet().stream().collect(
                    Collectors.toMap(test -> test, test -> new NormalRun.Result(results.get(test), List.of())));
        });
    }

    private static TestVerdict verdict(String test, Status status) {
        return new TestVerdict("C", test, status, new TestVerdict.Executions(1, 0, null, 0), "why",
                List.of(), null);
    }

    private static Map<String, String> overLimit(Set<String> tests) {
        return tests.stream().collect(Collectors.toMap(test -> test, test -> "too many steps"));
    }

    private static List<String> outcomes(List<TestVerdict> verdicts) {
        return verdicts.stream().map(verdict -> verdict.test() + " " + verdict.status().id()).toList();
    }

    @Test
    void onlyTheFailedTestsAreCompared() {
        List<TestVerdict> verdicts = List.of(verdict("a", Status.UNSUPPORTED), verdict("b", Status.FAILED));
        List<TestVerdict> compared = plainly(Map.of("b", PASSED))
                .compared(new ClassVerdicts.Result(verdicts, Set.of("b"), Map.of(), true));
        assertEquals(List.of(List.of("b")), runs);
        assertEquals(List.of("a unsupported", "b failed"), outcomes(compared));
    }

    @Test
    void aTestOverALimitFailsUnlessItPassesPlainly() {
        Set<String> all = Set.of("slow", "loops", "unknown");
        List<TestVerdict> verdicts =
                List.of(verdict("slow", Status.FAILED), verdict("loops", Status.FAILED),
                        verdict("unknown", Status.FAILED));
        assertEquals(List.of("slow unsupported", "loops failed", "unknown failed"),
                outcomes(plainly(Map.of("slow", PASSED, "loops", FAILED))
                        .compared(new ClassVerdicts.Result(verdicts, all, overLimit(all), true))));
    }

    @Test
    void aBusyThreadCountsOnlyAgainstItsOwnTest() {
        Set<String> both = Set.of("leaks", "slow");
        NormalRun.Result passed = new NormalRun.Result(PASSED, List.of());
        NormalResults plain = new NormalResults((selection, reason, limit) -> Stream
                .concat(selection.tests().stream(),
                        Stream.of(NormalRun.BUSY).filter(any -> selection.includes("leaks")))
                .collect(Collectors.toMap(test -> test, test -> passed)));

        assertEquals(List.of("leaks failed", "slow unsupported"), outcomes(plain.compared(new ClassVerdicts.Result(
                List.of(verdict("leaks", Status.FAILED), verdict("slow", Status.FAILED)), both, overLimit(both),
                true))));
    }

    @Test
    void thePlainResultOfARejectedTestCounts() {
        List<TestVerdict> verdicts = Stream.concat(Stream.of(verdict("simulated", Status.PASSED)),
                Stream.of("a", "b", "c", "d", "e[1]").map(test -> verdict(test, Status.ACCEPTED))).toList();
        List<TestVerdict> counted = plainly(Map.of("a", PASSED, "b", FAILED, "c", SKIPPED,
                "e[1]", PASSED, "e[2]", FAILED)).withAcceptedTestsRun(verdicts, ALL);
        assertEquals(List.of(List.of("a", "b", "c", "d", "e[1]")), runs);
        assertEquals(List.of("simulated passed", "a passed", "b failed", "c skipped", "d failed", "e[1] failed"),
                outcomes(counted));
    }

    @Test
    void aTestThatNeedsDockerRunsPlainly() {
        List<TestVerdict> verdicts = List.of(verdict("a", Status.NEEDS_DOCKER));
        NormalResults plain = plainly(Map.of("a", FAILED));
        assertEquals(List.of("a failed"), outcomes(plain.withAcceptedTestsRun(verdicts, ALL)));
    }

    @Test
    void aFixtureThatFailsPlainlyFailsItsTests() {
        List<TestVerdict> verdicts =
                List.of(verdict(TestProgress.FIXTURE, Status.ACCEPTED), verdict("a", Status.ACCEPTED));
        NormalResults plain = plainly(Map.of(TestProgress.FIXTURE, FAILED, "a", PASSED));
        assertEquals(List.of("a failed"), outcomes(plain.withAcceptedTestsRun(verdicts, ALL)));
    }

    @Test
    void anErrorOfHeddleFailsTheClass() {
        TestVerdict verdict = ClassRun.notRun(TestSelection.parse("C"), new IllegalStateException("broken"));
        assertEquals(Status.FAILED, verdict.status());
        assertTrue(verdict.details().get(0).startsWith("this is a bug in Heddle"), verdict.details().get(0));
    }

    @Test
    void aFixtureThatIsRejectedBeforeItNamesItsTestsRunsOnlyTheSelectedOnes() {
        plainly(Map.of("a", PASSED)).withAcceptedTestsRun(
                List.of(verdict(TestProgress.FIXTURE, Status.ACCEPTED)), TestSelection.parse("C#a"));

        assertEquals(List.of(List.of("a")), runs);
    }

    @Test
    void aSlowFixtureIsRejectedIfItEndsPlainly() {
        List<TestVerdict> verdicts = List.of(
                verdict(TestProgress.FIXTURE, Status.FAILED),
                verdict("a", Status.FAILED).with(Status.SKIPPED, TestVerdict.Reason.FIXTURE_FAILED),
                verdict("b", Status.FAILED).with(Status.SKIPPED, TestVerdict.Reason.FIXTURE_FAILED));
        ClassVerdicts.Result run = new ClassVerdicts.Result(verdicts, Set.of(), SLOW_FIXTURE, true);

        assertEquals(List.of("(fixture) unsupported", "a unsupported", "b unsupported"),
                outcomes(plainly(Map.of("a", PASSED)).compared(run)));
        assertEquals(List.of(List.of("a")), runs);
        assertEquals(verdicts, plainly(Map.of(TestProgress.FIXTURE, FAILED)).compared(run));
    }

    @Test
    void nothingRunsPlainlyIfNoTestIsAccepted() {
        List<TestVerdict> verdicts = List.of(verdict("a", Status.PASSED), verdict("b", Status.UNSUPPORTED));

        assertEquals(verdicts, plainly(Map.of()).withAcceptedTestsRun(verdicts, ALL));
        assertEquals(List.of(), runs);
    }

    @Test
    void aTestThatHasFailedByItselfStaysFailedWhenItsSlowFixtureIsRejected() {
        TestVerdict.Executions failedOnce = new TestVerdict.Executions(1, 1, 0L, 0);
        List<TestVerdict> verdicts = Stream.of(TestProgress.FIXTURE, "a")
                .map(test -> new TestVerdict("C", test, Status.FAILED, failedOnce, "why", List.of(), null)).toList();
        ClassVerdicts.Result run = new ClassVerdicts.Result(verdicts, Set.of(), SLOW_FIXTURE, true);

        assertEquals(List.of("(fixture) unsupported", "a failed"),
                outcomes(plainly(Map.of("a", PASSED)).compared(run)));
    }

    @Test
    void aRunThatHasNotTakenPlaceIsNoFailure() {
        Map<String, NormalRun.Result> results = new NormalRun(new TestClasses(List.of(), true), note -> {})
                .run(TestSelection.parse("C#a"), "", Duration.ofMinutes(1));
        NormalResults plain = new NormalResults((selection, reason, limit) -> results);

        String details = plain.compared(
                new ClassVerdicts.Result(List.of(verdict("a", Status.FAILED)), Set.of("a"), Map.of(), true))
                .get(0).details().toString();
        assertTrue(details.contains("could not be compared") && details.contains("ClassNotFoundException"), details);
        assertEquals(List.of("a accepted as unsupported"),
                outcomes(plain.withAcceptedTestsRun(List.of(verdict("a", Status.ACCEPTED)), ALL)));

        List<TestVerdict> slow = List.of(verdict(TestProgress.FIXTURE, Status.FAILED), verdict("a", Status.SKIPPED));
        assertEquals(slow,
                plain.compared(new ClassVerdicts.Result(slow, Set.of(), SLOW_FIXTURE, true)));
    }

    @Test
    void aTestSeesItsOwnClassPath(@TempDir Path directory) throws IOException {
        List<Path> path = new ArrayList<>(TestClasses.of(getClass()).path());
        path.add(Files.createDirectory(directory.resolve("only-for-tests")));
        TestSelection test = TestSelection.parse("dev.heddle.awkward.ReadsProperties#seesItsClassPath");

        assertEquals(Map.of("seesItsClassPath", new NormalRun.Result(PASSED, List.of())),
                new NormalRun(new TestClasses(path, true), note -> {}).run(test, "", Duration.ofMinutes(1)));
    }
}
