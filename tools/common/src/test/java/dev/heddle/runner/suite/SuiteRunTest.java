package dev.heddle.runner.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.runner.RunControl;
import dev.heddle.runner.embedded.EmbeddedSuite;
import dev.heddle.runner.embedded.TestLog;
import dev.heddle.runner.save.AcceptedFailures;
import dev.heddle.runner.settings.InterleavingPlan;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.Verdicts;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junitpioneer.jupiter.ClearSystemProperty;
import org.junitpioneer.jupiter.SetSystemProperty;

/** The verdicts of tests that fail, hang, or leave the simulation. */
@Tag("long")
@Tag("slow")
class SuiteRunTest {
    private static final String PACKAGE = "dev.heddle.awkward.";

    @TempDir
    private Path directory;
    private List<String> notCovered;

    /** Returns the verdicts of a class by the names of their tests. */
    private static Map<String, TestVerdict> judge(String name, int executions) {
        try {
            Map<String, TestVerdict> verdicts = new TreeMap<>();
            TestSelection selection = TestSelection.parse(PACKAGE + name);
            EmbeddedSuite.judge(Class.forName(selection.className(), false, SuiteRunTest.class.getClassLoader()),
                    selection.tests(), executions,
                    Map.of("heddle.acceptUnsupported", "true")::get)
                    .forEach(verdict -> verdicts.put(verdict.test(), verdict));
            return verdicts;
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns the verdicts of {@code heddle test}, which runs no rejected test without Heddle. */
    private Map<String, TestVerdict> test(String name, int executions, RunControl control) {
        SuiteOptions options = new SuiteOptions(new TestClasses(TestClassPath.of(SuiteRunTest.class), true),
                new InterleavingPlan(1, null, executions, InterleavingPlan.UNTIMED), List.of(), AcceptedFailures.NONE,
                directory.resolve("out"), Path::toString);
        try (TestLog log = new TestLog(name, "running")) {
            SuiteRun run = new SuiteRun(options, log, control);
            List<TestVerdict> verdicts =
                    run.run(List.of(TestSelection.parse(PACKAGE + name)), 1, new Verdicts() {});
            notCovered = run.caveats().notCovered();
            return verdicts.stream().collect(Collectors.toMap(TestVerdict::test, verdict -> verdict));
        }
    }

    private static void assertOutcome(Status expected, TestVerdict verdict) {
        assertEquals(expected, verdict.status(), String.join("\n", verdict.lines()));
    }

    private static void assertSays(String text, TestVerdict verdict) {
        assertTrue(String.join("\n", verdict.lines()).contains(text), String.join("\n", verdict.lines()));
    }

    @Test
    void aBusyPoolPassesInEachOrder() {
        Collection<TestVerdict> verdicts = judge("BusyPool", 10).values();
        assertFalse(verdicts.isEmpty());
        for (TestVerdict verdict : verdicts) {
            assertOutcome(Status.PASSED, verdict);
            assertEquals(10, verdict.executions().count());
        }
    }

    @Test
    void noTestKeepsTheOthersFromRunning() {
        Map<String, TestVerdict> verdicts = test("Awkward", 3, RunControl.NONE);
        assertOutcome(Status.FAILED, verdicts.get("alwaysFails"));
        assertSays("It does not pass without Heddle either.", verdicts.get("alwaysFails"));
        assertSays("the difference is probably caused by Heddle", verdicts.get("failsInSimulatedTime"));
        assertSays("the test hangs", verdicts.get("hangs"));
        assertSays("the test hangs", verdicts.get("hangsAndIgnoresInterrupts"));
        assertOutcome(Status.SKIPPED, verdicts.get("isSkipped"));
        assertOutcome(Status.UNSUPPORTED, verdicts.get("connectsToADatabase"));
        assertSays("connected to localhost:5432", verdicts.get("connectsToADatabase"));
        assertOutcome(Status.PASSED, verdicts.get("passes"));
        assertEquals(3, verdicts.get("passes").executions().count());
    }

    @Test
    void aRejectedFixtureRejectsItsTests() {
        Map<String, TestVerdict> verdicts = test("NeedsADatabase", 3, RunControl.NONE);
        assertSays("started the program docker", verdicts.get(TestProgress.FIXTURE));
        assertOutcome(Status.UNSUPPORTED, verdicts.get("readsARow"));
    }

    @Test
    @SetSystemProperty(key = Watchdog.PROPERTY, value = "2s")
    void aLivelockFailsAndItsThreadEnds() {
        Map<String, TestVerdict> verdicts = test("Endless", 2, RunControl.NONE);
        assertOutcome(Status.FAILED, verdicts.get("computesForever"));
        assertSays("livelock: the test has been running without blocking", verdicts.get("computesForever"));
        assertSays("Endless.java:", verdicts.get("computesForever"));
        assertOutcome(Status.FAILED, verdicts.get("napsForever"));
        assertSays("livelock: the test has kept a core busy", verdicts.get("napsForever"));
        assertOutcome(Status.UNSUPPORTED, verdicts.get("needsTheRealDate"));
        assertOutcome(Status.PASSED, verdicts.get("passes"));
        assertFalse(isInTest("Endless"));
    }

    @Test
    @SetSystemProperty(key = Watchdog.PROPERTY, value = "1s")
    void aPreemptionDoesNotMakeATestUnsupported() {
        Map<String, TestVerdict> verdicts = test("LocksInVector", 30, RunControl.NONE);
        assertOutcome(Status.INCONCLUSIVE, verdicts.get("sound"));
        assertSays("or waive interleaved:" + PACKAGE + "LocksInVector#sound", verdicts.get("sound"));
        assertTrue(notCovered.toString().contains("further schedules of " + PACKAGE + "LocksInVector#sound"),
                notCovered::toString);
        assertOutcome(Status.FLAKY, verdicts.get("deadlocks"));
        assertSays("deadlock: main waits for a JDK lock held by reader, and reader waits for main",
                verdicts.get("deadlocks"));
    }

    @Test
    @SetSystemProperty(key = Watchdog.PROPERTY, value = "1s")
    void aTestIsNotSearchedWithoutAnEarlierTestThatItNeeds() {
        Map<String, TestVerdict> verdicts = test("SharesState", 30, RunControl.NONE);
        assertOutcome(Status.PASSED, verdicts.get("standsAlone"));
        assertOutcome(Status.PASSED, verdicts.get("reads"));
        assertOutcome(Status.INCONCLUSIVE, verdicts.get("creates"));
        assertTrue(notCovered.toString().contains("SharesState#reads"), notCovered::toString);
        assertEquals(30, verdicts.get("standsAlone").executions().count());
    }

    @Test
    void leftoverTasksDoNotFailTheNextTest() {
        assertOutcome(Status.PASSED, test("LeavesBusyTasks", 1, RunControl.NONE).get("sleeps"));
    }

    @Test
    void leftoverThreadsDoNotFailTheNextTest() {
        Map<String, TestVerdict> verdicts = test("LeavesBusyThreads", 2, RunControl.NONE);
        assertOutcome(Status.PASSED, verdicts.get("leavesThreads"));
        assertOutcome(Status.PASSED, verdicts.get("sleeps"));
    }

    @Test
    @SetSystemProperty(key = Watchdog.PROPERTY, value = "2s")
    void theResultSaysIfThreadsCouldNotBeChecked() {
        assertOutcome(Status.INCONCLUSIVE, test("ComputesAfterTests", 2, RunControl.NONE).get("passes"));
        assertTrue(notCovered.contains("threads that die or stay blocked in " + PACKAGE
                + "ComputesAfterTests (a thread kept computing after the tests)"), notCovered::toString);
    }

    private static boolean isInTest(String className) {
        return Thread.getAllStackTraces().values().stream().flatMap(Stream::of)
                .anyMatch(frame -> frame.getClassName().endsWith(".awkward." + className));
    }

    @Test
    @SetSystemProperty(key = Watchdog.PROPERTY, value = "1h")
    void aStopEndsATestThatComputes() {
        AtomicBoolean stopped = new AtomicBoolean();
        assertEquals(Map.of(), test("Endless#needsTheRealDate", 1, new RunControl() {
            @Override
            public boolean stopRequested() {
                stopped.compareAndSet(false, isInTest("Endless"));
                return stopped.get();
            }

            @Override
            public void onStop(Runnable stopSoon) {
                // The run has to notice the stop by itself.
            }
        }));
    }

    @Test
    @ClearSystemProperty(key = "outside")
    void aRejectedTestRunsForRealOnlyIfTheBuildHasNoOtherRun() {
        System.setProperty("outside", directory.toString());
        Map<String, TestVerdict> beside = test("Outside", 1, RunControl.NONE);
        assertOutcome(Status.UNSUPPORTED, beside.get("passesOutside"));
        assertSays("It does not pass without Heddle either.", beside.get("fails"));
        assertFalse(Files.exists(directory.resolve("passes")));

        Map<String, TestVerdict> instead = judge("Outside", 1);
        assertOutcome(Status.PASSED, instead.get("passesOutside"));
        assertOutcome(Status.FAILED, instead.get("failsOutside"));
        assertSays("without Heddle", instead.get("failsOutside"));
        assertSays("expected: <1> but was: <0>", instead.get("failsOutside"));
        assertSays("the test terminated its JVM", instead.get("exitsOutside"));
    }

    @Test
    void assertStatementsCountAndCausesAreShown() {
        Map<String, TestVerdict> verdicts = test("Failures", 1, RunControl.NONE);
        assertSays("AssertionError: the sum is wrong", verdicts.get("asserts"));
        assertSays("It does not pass without Heddle either.", verdicts.get("asserts"));
        assertFalse(String.join("", verdicts.get("asserts").lines()).contains("reflect"));
        assertSays("caused by IllegalStateException: the setting 'port' is missing", verdicts.get("hasACause"));
    }

    @Test
    void overloadedMethodsAreNotReportedAsSkipped() {
        assertEquals(List.of(Status.PASSED, Status.PASSED, Status.PASSED),
                judge("Overloaded", 1).values().stream().map(TestVerdict::status).toList());
    }

    @Test
    void aRejectedFixtureMaySkipItsTestsOnThePlainRuntime() {
        assertOutcome(Status.SKIPPED, judge("OptionalDatabase", 1).get("readsARow"));
    }

    @Test
    @SetSystemProperty(key = Watchdog.PROPERTY, value = "6s")
    void aLivelockInOnlyTheFixedOrderIsFlaky() {
        assertOutcome(Status.FLAKY, test("RacyLoop", 10, RunControl.NONE).get("dependsOnChance"));
    }

    @Test
    @SetSystemProperty(key = Watchdog.PROPERTY, value = "2s")
    void theFirstStepsOfAFlakyLivelockAreExplained() {
        TestVerdict verdict = test("RacyRetries", 20, RunControl.NONE).get("finishes");

        assertSays("sets ready to true", verdict);
        assertSays("It passes if", verdict);
    }

    @Test
    @SetSystemProperty(key = Watchdog.PROPERTY, value = "2s")
    void aLoopInAnotherThreadFails() {
        TestVerdict verdict = test("Background", 1, RunControl.NONE).get("leavesALoopBehind");

        assertOutcome(Status.FAILED, verdict);
        assertSays("leaves a busy thread running", verdict);
    }
}
