package dev.heddle.runner.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.phase.End;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.system.suite.TestFailure;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestResult.Status;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TestTallyTest {
    private static final String TEST = "test";
    private static final UncontrolledBehavior REFUSAL = new UncontrolledBehavior("starts a program", "", new Error());
    private static final UncontrolledBehavior EXCESS = UncontrolledBehavior.overLimit("loops", "", new Error());

    private final TestTally tally = new TestTally();

    /** Returns a trial in which some tests end in the same way, one after the other. */
    private static Trial trial(Status status, UncontrolledBehavior behavior, String... tests) {
        TestProgress progress = new TestProgress(() -> 0);
        Map<String, TestFailure> failures = new LinkedHashMap<>();
        for (String test : tests) {
            progress.refused(behavior);
            progress.finished(test, status, null);
            if (progress.result(test).status() == Status.FAILED) {
                failures.put(test, TestFailure.of(null, stack -> ""));
            }
        }
        progress.ended(true);
        return new Trial(null, progress, failures, 0, 0, ClassSurvey.NONE, null, false);
    }

    private static Trial trial(Status status) {
        return trial(status, null, TEST);
    }

    private void add(Trial... trials) {
        for (int execution = 0; execution < trials.length; execution++) {
            tally.add(TEST, trials[execution], execution);
        }
    }

    @Test
    void countsOnlyPassesAndFailuresAndKeepsTheFirstOfEach() {
        Trial passing = trial(Status.PASSED);
        Trial failing = trial(Status.FAILED);

        add(passing, trial(Status.SKIPPED), failing, trial(Status.FAILED), trial(Status.PASSED));

        assertEquals(List.of(4, 2, 2L), List.of(tally.executions, tally.failures, tally.firstFailed));
        assertSame(passing, tally.passing);
        assertSame(failing, tally.failing);
    }

    @Test
    void aRefusalRejectsATestThatTheFrameworkCallsPassed() {
        add(trial(Status.PASSED, REFUSAL, TEST));

        assertSame(REFUSAL, tally.rejection);
        assertNull(tally.passing);
        assertEquals(0, tally.executions);
    }

    @Test
    void aTestOverALimitFailsAndIsNotRejected() {
        add(trial(Status.PASSED, EXCESS, TEST));

        assertSame(EXCESS, tally.failing.excess(TEST));
        assertNull(tally.failing.rejection(TEST));
    }

    @Test
    void prefersAFailureThatNoOtherFailureAndNoLimitMayHaveCaused() {
        Trial alone = trial(Status.FAILED);
        Trial second = trial(Status.FAILED, null, "earlier", TEST);

        add(second, trial(Status.FAILED, EXCESS, TEST), trial(Status.FAILED, null, "other", TEST));
        assertSame(second, tally.failing);

        add(alone);
        assertSame(alone, tally.failing);
    }

    @Test
    void aSavedScheduleThatFailsIsNotReplaced() {
        Trial saved = trial(Status.FAILED, null, "earlier", TEST);

        tally.addKept(TEST, saved);
        add(trial(Status.FAILED));

        assertSame(saved, tally.failing);
    }

    @Test
    void anInconclusiveTrialRejectsATestOnlyIfItsScheduleWasSaved() {
        UncontrolledBehavior hang =
                new UncontrolledBehavior("blocks", "", new UncontrolledBehavior.HangingThread(new Thread()));
        Interleaving deviating = Interleaving.fixed(null).with(List.of(new End()));
        Trial inconclusive = new Trial(
                deviating, trial(Status.PASSED, hang, TEST).progress(), Map.of(), 0, 0, ClassSurvey.NONE, null, false);

        add(inconclusive);
        assertNull(tally.rejection);

        tally.addKept(TEST, inconclusive);
        assertSame(hang, tally.rejection);
    }

    @Test
    void anyResultFillsATally() {
        assertTrue(tally.isEmpty());
        for (Trial trial : List.of(trial(Status.PASSED), trial(Status.FAILED), trial(Status.SKIPPED),
                trial(Status.PASSED, REFUSAL, TEST))) {
            TestTally one = new TestTally();
            one.addKept(TEST, trial);
            assertFalse(one.isEmpty());
        }
    }

    @Test
    void theFixturePassesOnlyIfAllTestsHaveRun() {
        assertTrue(trial(Status.PASSED).passed(TestProgress.FIXTURE));
        assertFalse(trial(Status.PASSED).passed("unknown"));
        assertFalse(new Trial(null, new TestProgress(() -> 0), Map.of(), 0, 0, ClassSurvey.NONE, null, false)
                .passed(TestProgress.FIXTURE));
    }

    @Test
    void twoFailuresAreAlikeIfTheyHaveTheSameTypeAndPlace() {
        Trial failing = trial(Status.FAILED);
        Trial other = new Trial(
                null, failing.progress(), Map.of(TEST, TestFailure.of(new Error(), stack -> "")), 0, 0,
                ClassSurvey.NONE, null, false);

        assertTrue(trial(Status.FAILED).failedAs(failing, TEST));
        assertFalse(other.failedAs(failing, TEST));
        assertFalse(trial(Status.PASSED).failedAs(failing, TEST));
    }
}
