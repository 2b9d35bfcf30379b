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

    /** Returns an execution in which some tests end in the same way, one after the other. */
    private static SuiteExecution executed(Status status, UncontrolledBehavior behavior, String... tests) {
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
        return new SuiteExecution(null, progress, failures, 0, 0, ClassChoicePoints.NONE, null, false);
    }

    private static SuiteExecution executed(Status status) {
        return executed(status, null, TEST);
    }

    private void add(SuiteExecution... runs) {
        for (int execution = 0; execution < runs.length; execution++) {
            tally.add(TEST, runs[execution], execution);
        }
    }

    @Test
    void countsOnlyPassesAndFailuresAndKeepsTheFirstOfEach() {
        SuiteExecution passing = executed(Status.PASSED);
        SuiteExecution failing = executed(Status.FAILED);

        add(passing, executed(Status.SKIPPED), failing, executed(Status.FAILED), executed(Status.PASSED));

        assertEquals(List.of(4, 2, 2L), List.of(tally.executions, tally.failures, tally.firstFailed));
        assertSame(passing, tally.passing);
        assertSame(failing, tally.failing);
    }

    @Test
    void aRefusalRejectsATestThatTheFrameworkCallsPassed() {
        add(executed(Status.PASSED, REFUSAL, TEST));

        assertSame(REFUSAL, tally.rejection);
        assertNull(tally.passing);
        assertEquals(0, tally.executions);
    }

    @Test
    void aTestOverALimitFailsAndIsNotRejected() {
        add(executed(Status.PASSED, EXCESS, TEST));

        assertSame(EXCESS, tally.failing.excess(TEST));
        assertNull(tally.failing.rejection(TEST));
    }

    @Test
    void prefersAFailureThatNoOtherFailureAndNoLimitMayHaveCaused() {
        SuiteExecution alone = executed(Status.FAILED);
        SuiteExecution second = executed(Status.FAILED, null, "earlier", TEST);

        add(second, executed(Status.FAILED, EXCESS, TEST), executed(Status.FAILED, null, "other", TEST));
        assertSame(second, tally.failing);

        add(alone);
        assertSame(alone, tally.failing);
    }

    @Test
    void aSavedScheduleThatFailsIsNotReplaced() {
        SuiteExecution saved = executed(Status.FAILED, null, "earlier", TEST);

        tally.addKept(TEST, saved);
        add(executed(Status.FAILED));

        assertSame(saved, tally.failing);
    }

    @Test
    void anInconclusiveExecutionRejectsATestOnlyIfItsScheduleWasSaved() {
        UncontrolledBehavior hang =
                new UncontrolledBehavior("blocks", "", new UncontrolledBehavior.HangingThread(new Thread()));
        Interleaving deviating = Interleaving.fixed(null).with(List.of(new End()));
        SuiteExecution inconclusive = new SuiteExecution(
                deviating, executed(Status.PASSED, hang, TEST).progress(), Map.of(), 0, 0, ClassChoicePoints.NONE, null,
                false);

        add(inconclusive);
        assertNull(tally.rejection);

        tally.addKept(TEST, inconclusive);
        assertSame(hang, tally.rejection);
    }

    @Test
    void anyResultFillsATally() {
        assertTrue(tally.isEmpty());
        for (SuiteExecution executed : List.of(executed(Status.PASSED), executed(Status.FAILED),
                executed(Status.SKIPPED),
                executed(Status.PASSED, REFUSAL, TEST))) {
            TestTally one = new TestTally();
            one.addKept(TEST, executed);
            assertFalse(one.isEmpty());
        }
    }

    @Test
    void theFixturePassesOnlyIfAllTestsHaveRun() {
        assertTrue(executed(Status.PASSED).passed(TestProgress.FIXTURE));
        assertFalse(executed(Status.PASSED).passed("unknown"));
        assertFalse(
                new SuiteExecution(null, new TestProgress(() -> 0), Map.of(), 0, 0, ClassChoicePoints.NONE, null, false)
                        .passed(TestProgress.FIXTURE));
    }

    @Test
    void twoFailuresAreAlikeIfTheyHaveTheSameTypeAndPlace() {
        SuiteExecution failing = executed(Status.FAILED);
        SuiteExecution other = new SuiteExecution(
                null, failing.progress(), Map.of(TEST, TestFailure.of(new Error(), stack -> "")), 0, 0,
                ClassChoicePoints.NONE, null, false);

        assertTrue(executed(Status.FAILED).failedAs(failing, TEST));
        assertFalse(other.failedAs(failing, TEST));
        assertFalse(executed(Status.PASSED).failedAs(failing, TEST));
    }
}
