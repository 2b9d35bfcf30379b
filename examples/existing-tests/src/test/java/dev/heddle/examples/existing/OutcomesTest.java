package dev.heddle.examples.existing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.embedded.EmbeddedSuite;
import dev.heddle.runner.suite.SuiteOptions;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.system.suite.TestSelection;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the other classes of this example in Heddle, and checks the verdicts. */
@Tag("long")
class OutcomesTest {
    private static final String PACKAGE = OutcomesTest.class.getPackageName() + ".";

    /** Returns the verdicts for a class, keyed by test name. */
    private static Map<String, TestVerdict> judge(String name, int executions, String... settings) {
        try {
            List<String> keysAndValues = List.of(settings);
            Map<String, TestVerdict> verdicts = new TreeMap<>();
            TestSelection selection = TestSelection.parse(PACKAGE + name);
            EmbeddedSuite.judge(Class.forName(selection.className(), false, OutcomesTest.class.getClassLoader()),
                    selection.tests(), executions,
                    key -> keysAndValues.contains(key) ? settings[keysAndValues.indexOf(key) + 1] : null)
                    .forEach(verdict -> verdicts.put(verdict.test(), verdict));
            return verdicts;
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    private static void assertOutcome(Status expected, TestVerdict verdict) {
        assertEquals(expected, verdict.status(), String.join("\n", verdict.lines()));
    }

    private static void assertSays(String text, TestVerdict verdict) {
        assertTrue(String.join("\n", verdict.lines()).contains(text), String.join("\n", verdict.lines()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"R01TwoSenders", "R03NameReuse", "R05SenderInCallback", "R08AlsoTo", "R11SnapshotDeletion",
        "R13EarlyLatch", "R14LateCancel", "R15MockNotAwaited"})
    void aRaceIsFoundAndItsFixPasses(String name) {
        Map<String, TestVerdict> verdicts = judge("ordinary." + name, 30);
        assertOutcome(Status.FLAKY, verdicts.get("racy"));
        assertSays("It passes if", verdicts.get("racy"));
        assertOutcome(Status.PASSED, verdicts.get("fixed"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ordinary.S01CausalOrder", "ordinary.S02NoMessage", "ordinary.S05Awaitility",
        "ordinary.S07TestActorRef", "ordinary.S09LogFilters", "ordinary.S11SharedSystem", "ordinary.S12MockitoTimeout",
        "ordinary.S16Artery", "kits.RemotingTest", "kits.TestKits", "kits.RoutesInJunit4"})
    void soundTestsPassInEachOrder(String name) {
        Collection<TestVerdict> verdicts = judge(name, 10).values();
        assertFalse(verdicts.isEmpty());
        for (TestVerdict verdict : verdicts) {
            assertOutcome(Status.PASSED, verdict);
            assertEquals(10, verdict.executions().count());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"streamRunsUntilItIsStopped", "streamsOfAnyLengthLetTimePass", "actorNeverRests",
        "actorMeetsItsDeadline"})
    void aBusyActorIsNoLivelock(String test) {
        TestVerdict verdict = judge("kits.BusyActors#" + test, 3).get(test);
        assertOutcome(Status.PASSED, verdict);
        assertEquals(3, verdict.executions().count());
    }

    @Test
    void anExplanationSaysWhereAStreamLosesAnElement() {
        Map<String, TestVerdict> verdicts = judge("kits.LostElements", 30);
        assertSays("into a MergeHub's buffer, which never passes it on", verdicts.get("inAHub"));
        assertSays("stops a stream with its kill switch", verdicts.get("inAHub"));
        assertSays("Trigger: no fault, but a short delay of", verdicts.get("inAHub"));
        assertSays("out of its stream", verdicts.get("inAFilter"));
    }

    /** The test with the deadline needs a run without throttling, in which the others exceed a limit. */
    @Test
    @Tag("slow")
    void aBusyActorIsNoLivelockWhileAnotherFailureIsConfirmed() {
        judge("kits.BusyActors", 3).values().forEach(verdict -> assertOutcome(Status.PASSED, verdict));
    }

    @Test
    @Tag("slow")
    void nearlyAllRareRacesAreFound() {
        Set<String> found = judge("rare.RareRaces", 100).values().stream()
                .filter(verdict -> verdict.status() == Status.FLAKY).map(TestVerdict::test).collect(Collectors.toSet());
        assertTrue(found.size() >= 14, found.toString());
        assertTrue(found.containsAll(Set.of("pipedResultIsOvertaken", "updateIsLost", "atomicIsReadAndThenSet")),
                found.toString());
    }

    @Test
    void aFailureIsExplainedInTheTermsOfTheTestAndReplays() throws IOException {
        TestVerdict found = judge("ordinary.R03NameReuse#racy", 30).get("racy");
        assertSays("Rooms$a gets \"lobby\" from the test, and sends \"taken\" to testProbe-1", found);
        assertSays("R03NameReuse.java:25", found);
        assertEquals(1, SuiteOptions.read(found.files().schedule().toString()).schedule().events().size() - 1);
        assertTrue(Files.readString(found.files().page()).contains("taken"));

        TestVerdict again = judge("ordinary.R03NameReuse", 30, "heddle.schedule", found.files().schedule().toString())
                .get("racy");
        assertEquals("fails in its saved schedule", again.message());
        assertEquals(found.details(), again.details());
    }

    @Test
    void aLongVerificationStaysWithinTheLimits() {
        assertOutcome(Status.PASSED, judge("kits.LongVerification", 1).get("isNeverCalled"));
    }

    @Test
    void aCallToAMockCanBePreempted() {
        Map<String, TestVerdict> verdicts = judge("kits.SharedMock", 30);
        assertOutcome(Status.FLAKY, verdicts.get("inline"));
        assertOutcome(Status.FLAKY, verdicts.get("subclass"));
    }

    @Test
    void theFixedOrderDoesNotFlake() {
        for (String seed : List.of("1", "2", "3")) {
            assertOutcome(Status.PASSED, judge("ordinary.R15MockNotAwaited", 1, "heddle.seed", seed).get("racy"));
        }
    }

    @Test
    void scalaTestRunsThroughTheInterfaceOfSbt() {
        Map<String, TestVerdict> verdicts = judge("kits.InScalaTest", 30);
        assertOutcome(Status.PASSED, verdicts.get("a future is awaited"));
        assertOutcome(Status.FLAKY, verdicts.get("a future is not awaited"));
    }

    @Test
    void theReportersOfScalaTestMakeNoTestConcurrent() {
        Map<String, TestVerdict> verdicts =
                judge("kits.InScalaTest", 5, "heddle.time", "1h", "heddle.executions", "5");
        assertEquals(1, verdicts.get("nothing is concurrent").executions().count());
        assertEquals(5, verdicts.get("a future is awaited").executions().count());
    }
}
