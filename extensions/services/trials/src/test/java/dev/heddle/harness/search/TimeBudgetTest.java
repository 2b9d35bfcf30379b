package dev.heddle.harness.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.extensions.trials.Trials;
import dev.heddle.harness.search.SearchClock.BudgetStage;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.search.plan.random.MissingEvidence;
import dev.heddle.harness.search.strategy.SweepLimits;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when a search ends, and what it keeps. The real time is faked. */
class TimeBudgetTest {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final MissingEvidence UNMET = new MissingEvidence(0, List.of(), false, List.of("swept"));

    private final Forwarder target = new Forwarder();
    private final AtomicLong now = new AtomicLong();
    private final Semaphore ticks = new Semaphore(0);

    private Search search(int trials) {
        SweepLimits sweep = SweepLimits.ofTrials(trials, Integer.MAX_VALUE);
        return new Search(() -> target, target.options(sweep, Long.MAX_VALUE, TimeBudget.DEFAULT, 1))
                .extendedBy(List.of(new Trials())).timedBy(now::get);
    }

    /** Runs an action within a step of the execution with the given 1-based position. */
    private void atStart(int position, Runnable action) {
        target.onStart = number -> {
            if (number == position) {
                action.run();
            }
        };
    }

    /** Sets the time, and waits until the search has seen it. */
    private void jumpTo(long seconds) {
        now.set(seconds * SECOND);
        ticks.drainPermits();
        ticks.acquireUninterruptibly(2);
    }

    private static long secondsUntil(BudgetStage stage, TimeBudget budget, long metAtSeconds) {
        SearchClock clock = new SearchClock(budget);
        long seconds = 0;
        while (!clock.hasReached(stage)) {
            seconds++;
            boolean unmet = seconds < metAtSeconds;
            clock.update(seconds * SECOND + 1, () -> unmet);
        }
        return seconds;
    }

    @ParameterizedTest
    @CsvSource({"10, 60, 65", "200, 200, 219", "9999, 540, 593"})
    void theDefaultIsAMinuteAndThenWhatTheObligationsNeed(long met, long finishing, long overdue) {
        assertEquals(finishing, secondsUntil(BudgetStage.FINISHING, TimeBudget.DEFAULT, met));
        assertEquals(overdue, secondsUntil(BudgetStage.OVERDUE, TimeBudget.DEFAULT, met));
    }

    @ParameterizedTest
    @CsvSource({"1, 5", "240, 263"})
    void aGivenTimeIsOverrunByLessThanATenthOrFiveSeconds(long given, long overdue) {
        assertEquals(overdue, secondsUntil(BudgetStage.OVERDUE, TimeBudget.of(given * SECOND), Long.MAX_VALUE));
    }

    @Test
    void aSearchGoesOnAfterItsMinuteUntilItHasItsEvidence() {
        atStart(1, () -> jumpTo(100));
        Search search = search(1).requiring(tally -> tally.executions() < 3 ? UNMET : MissingEvidence.NONE);
        Tally tally = search.run(ticks::release).tally();
        assertTrue(tally.executions() >= 3);
        assertEquals(4, tally.ledger().matrix().count(TrialStatus.PASSED));
    }

    @Test
    void anExecutionThatIsCutOffDoesNotCount() {
        atStart(3, () -> jumpTo(600));
        assertEquals(2, search(0).run(ticks::release).tally().executions());
    }

    @Test
    void anInconclusiveSearchDoesNotWaitForALongStep() {
        Semaphore step = new Semaphore(0);
        atStart(1, () -> {
            now.set(600 * SECOND);
            step.acquireUninterruptibly();
        });
        SearchResult result = search(0).requiring(tally -> UNMET).run(ticks::release);
        step.release();
        assertEquals(List.of(), result.failures());
        assertEquals(0, result.tally().executions());
    }

    @Test
    void aFailureIsKeptIfTheTimeEndsWhileItIsConfirmed() {
        target.needed = "Debit";
        atStart(3, () -> jumpTo(600));
        List<FailingExecution> failures = search(4).run(ticks::release).failures();
        assertTrue(failures.get(0).trial().endsWith("Debit for Pay, after other trials"), failures::toString);
    }

    @Test
    void anInterruptedSearchKeepsItsMatrix() {
        Search search = search(1);
        atStart(4, search::stop);
        assertEquals("4 calls, failing in 1 way: 2 trials passed, 2 not tried yet",
                search.run(ticks::release).tally().ledger().matrix().summary());
    }
}
