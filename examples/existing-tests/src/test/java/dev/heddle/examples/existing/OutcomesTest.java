package dev.heddle.examples.existing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.fuzz.Watchdog;
import dev.heddle.harness.suite.TestProgress;
import dev.heddle.harness.suite.TestSelection;
import dev.heddle.runner.RunControl;
import dev.heddle.runner.check.TestClassPath;
import dev.heddle.runner.check.TestLog;
import dev.heddle.runner.suite.EmbeddedSuite;
import dev.heddle.runner.suite.SuiteOptions;
import dev.heddle.runner.suite.SuiteRun;
import dev.heddle.runner.suite.TestClasses;
import dev.heddle.runner.suite.TestVerdict;
import dev.heddle.runner.suite.TestVerdict.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junitpioneer.jupiter.ClearSystemProperty;
import org.junitpioneer.jupiter.SetSystemProperty;

/** Runs the other classes of this example in Heddle, and checks the verdicts. */
class OutcomesTest {
    private static final String PACKAGE = OutcomesTest.class.getPackageName() + ".";

    @TempDir
    private Path folder;

    /** Returns the verdicts of a class by the names of their tests. */
    private static Map<String, TestVerdict> judge(String name, int executions, String... settings) {
        try {
            Map<String, TestVerdict> verdicts = new TreeMap<>();
            TestSelection selection = TestSelection.parse(PACKAGE + name);
            EmbeddedSuite.judge(Class.forName(selection.className(), false, OutcomesTest.class.getClassLoader()),
                    selection.tests(), executions,
                    key -> settings.length > 0 && key.equals(settings[0]) ? settings[1] : null)
                    .forEach(verdict -> verdicts.put(verdict.test(), verdict));
            return verdicts;
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns the verdicts of {@code heddle test}, which runs no rejected test on the plain runtime. */
    private Map<String, TestVerdict> test(String name, int executions, RunControl control) {
        SuiteOptions options = new SuiteOptions(new TestClasses(TestClassPath.of(OutcomesTest.class), true), 1,
                executions, List.of(), folder.resolve("out"), Path::toString);
        try (TestLog log = new TestLog(name, "running")) {
            return new SuiteRun(options, log, control).run(List.of(TestSelection.parse(PACKAGE + name)), 1, any -> {})
                    .stream().collect(Collectors.toMap(TestVerdict::test, verdict -> verdict));
        }
    }

    private static void assertOutcome(Kind expected, TestVerdict verdict) {
        assertEquals(expected, verdict.outcome(), String.join("\n", verdict.lines()));
    }

    private static void assertSays(String text, TestVerdict verdict) {
        assertTrue(String.join("\n", verdict.lines()).contains(text), String.join("\n", verdict.lines()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"R01TwoSenders", "R03NameReuse", "R05SenderInCallback", "R08AlsoTo", "R11SnapshotDeletion",
        "R13EarlyLatch", "R14LateCancel", "R15MockNotAwaited"})
    void aRaceIsFoundAndItsFixPasses(String name) {
        Map<String, TestVerdict> verdicts = judge("ordinary." + name, 30);
        assertOutcome(Kind.FLAKY, verdicts.get("racy"));
        assertSays("It passes if", verdicts.get("racy"));
        assertOutcome(Kind.PASSED, verdicts.get("fixed"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ordinary.S01CausalOrder", "ordinary.S02NoMessage", "ordinary.S05Awaitility",
        "ordinary.S07TestActorRef", "ordinary.S09LogFilters", "ordinary.S11SharedSystem", "ordinary.S12MockitoTimeout",
        "ordinary.S16Artery", "kits.TestKits", "kits.RoutesInJunit4", "awkward.BusyPool"})
    void soundTestsPassInEachOrder(String name) {
        Collection<TestVerdict> verdicts = judge(name, 10).values();
        assertFalse(verdicts.isEmpty());
        for (TestVerdict verdict : verdicts) {
            assertOutcome(Kind.PASSED, verdict);
            assertEquals(10, verdict.executions().count());
        }
    }

    @Test
    void nearlyAllRareRacesAreFound() {
        Set<String> found = judge("rare.RareRaces", 100).values().stream()
                .filter(verdict -> verdict.outcome() == Kind.FLAKY).map(TestVerdict::test).collect(Collectors.toSet());
        assertTrue(found.size() >= 14, found.toString());
        assertTrue(found.containsAll(Set.of("pipedResultIsOvertaken", "updateIsLost", "atomicIsReadAndThenSet")),
                found.toString());
    }

    @Test
    void aFailureIsExplainedInTheTermsOfTheTestAndReplays() throws IOException {
        TestVerdict found = judge("ordinary.R03NameReuse#racy", 30).get("racy");
        assertSays("Rooms$a gets \"lobby\", and sends \"taken\" to testProbe-1", found);
        assertSays("R03NameReuse.java:25", found);
        assertEquals(1, SuiteOptions.read(found.files().schedule().toString()).events().size() - 1);
        assertTrue(Files.readString(found.files().page()).contains("taken"));

        TestVerdict again = judge("ordinary.R03NameReuse", 30, "heddle.schedule", found.files().schedule().toString())
                .get("racy");
        assertEquals("fails in its saved schedule", again.message());
        assertEquals(found.details(), again.details());
    }

    @Test
    void theFixedOrderDoesNotFlake() {
        for (String seed : List.of("1", "2", "3")) {
            assertOutcome(Kind.PASSED, judge("ordinary.R15MockNotAwaited", 1, "heddle.seed", seed).get("racy"));
        }
    }

    @Test
    void scalaTestRunsThroughTheInterfaceOfSbt() {
        Map<String, TestVerdict> verdicts = judge("kits.InScalaTest", 30);
        assertOutcome(Kind.PASSED, verdicts.get("a future is awaited"));
        assertOutcome(Kind.FLAKY, verdicts.get("a future is not awaited"));
    }

    @Test
    void noTestKeepsTheOthersFromRunning() {
        Map<String, TestVerdict> verdicts = test("awkward.Awkward", 3, RunControl.NONE);
        assertOutcome(Kind.FAILED, verdicts.get("alwaysFails"));
        assertSays("It does not pass on the plain runtime either.", verdicts.get("alwaysFails"));
        assertSays("the difference is probably Heddle's own", verdicts.get("failsInVirtualTime"));
        assertSays("the test hangs", verdicts.get("hangs"));
        assertSays("the test hangs", verdicts.get("hangsAndIgnoresInterrupts"));
        assertOutcome(Kind.SKIPPED, verdicts.get("isSkipped"));
        assertOutcome(Kind.REJECTED, verdicts.get("connectsToADatabase"));
        assertSays("connected to localhost:5432", verdicts.get("connectsToADatabase"));
        assertOutcome(Kind.PASSED, verdicts.get("passes"));
        assertEquals(3, verdicts.get("passes").executions().count());
    }

    @Test
    void aRejectedFixtureRejectsItsTests() {
        Map<String, TestVerdict> verdicts = test("awkward.NeedsADatabase", 3, RunControl.NONE);
        assertSays("started a process", verdicts.get(TestProgress.FIXTURE));
        assertOutcome(Kind.REJECTED, verdicts.get("readsARow"));
    }

    @Test
    @SetSystemProperty(key = Watchdog.PROPERTY, value = "2s")
    void aLivelockFailsAndItsThreadEnds() {
        Map<String, TestVerdict> verdicts = test("awkward.Endless", 2, RunControl.NONE);
        assertOutcome(Kind.FAILED, verdicts.get("computesForever"));
        assertSays("livelock: the test has been computing without a pause", verdicts.get("computesForever"));
        assertSays("Endless.java:", verdicts.get("computesForever"));
        assertOutcome(Kind.FAILED, verdicts.get("napsForever"));
        assertSays("livelock: the test has kept a core busy", verdicts.get("napsForever"));
        assertOutcome(Kind.REJECTED, verdicts.get("needsTheRealYear"));
        assertOutcome(Kind.PASSED, verdicts.get("passes"));
        assertFalse(isInTest("Endless"));
    }

    private static boolean isInTest(String className) {
        return Thread.getAllStackTraces().values().stream().flatMap(Stream::of)
                .anyMatch(frame -> frame.getClassName().endsWith(".awkward." + className));
    }

    @Test
    @SetSystemProperty(key = Watchdog.PROPERTY, value = "1h")
    void aStopEndsATestThatComputes() {
        AtomicBoolean stopped = new AtomicBoolean();
        assertEquals(Map.of(), test("awkward.Endless#needsTheRealYear", 1, new RunControl() {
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
        System.setProperty("outside", folder.toString());
        Map<String, TestVerdict> beside = test("awkward.Outside", 1, RunControl.NONE);
        assertOutcome(Kind.REJECTED, beside.get("passesOutside"));
        assertSays("It does not pass on the plain runtime either.", beside.get("fails"));
        assertFalse(Files.exists(folder.resolve("passes")));

        Map<String, TestVerdict> instead = judge("awkward.Outside", 1);
        assertOutcome(Kind.PASSED, instead.get("passesOutside"));
        assertOutcome(Kind.FAILED, instead.get("failsOutside"));
        assertSays("on the plain runtime", instead.get("failsOutside"));
        assertSays("expected: <1> but was: <0>", instead.get("failsOutside"));
        assertSays("the test has ended its JVM", instead.get("exitsOutside"));
    }

    @Test
    void assertStatementsCountAndCausesAreShown() {
        Map<String, TestVerdict> verdicts = test("awkward.Failures", 1, RunControl.NONE);
        assertSays("AssertionError: the sum is wrong", verdicts.get("asserts"));
        assertSays("It does not pass on the plain runtime either.", verdicts.get("asserts"));
        assertSays("caused by IllegalStateException: the setting 'port' is missing", verdicts.get("hasACause"));
    }

    @Test
    void overloadedMethodsAreNotReportedAsSkipped() {
        assertEquals(List.of(Kind.PASSED, Kind.PASSED, Kind.PASSED),
                judge("awkward.Overloaded", 1).values().stream().map(TestVerdict::outcome).toList());
    }

    @Test
    void aRejectedFixtureMaySkipItsTestsOnThePlainRuntime() {
        assertOutcome(Kind.SKIPPED, judge("awkward.OptionalDatabase", 1).get("readsARow"));
    }

    @Test
    @SetSystemProperty(key = Watchdog.PROPERTY, value = "6s")
    void aLivelockInOnlyTheFixedOrderIsFlaky() {
        assertOutcome(Kind.FLAKY, test("awkward.RacyLoop", 10, RunControl.NONE).get("dependsOnChance"));
    }

    @Test
    @SetSystemProperty(key = Watchdog.PROPERTY, value = "2s")
    void aLoopInAnotherThreadFails() {
        TestVerdict verdict = test("awkward.Background", 1, RunControl.NONE).get("leavesALoopBehind");

        assertOutcome(Kind.FAILED, verdict);
        assertSays("a thread goes on computing there", verdict);
    }
}
