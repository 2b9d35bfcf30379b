package dev.heddle.runner.suite;

import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Completes the tallies of a class before its verdicts, with what no single schedule shows. More schedules may follow,
 * so this may happen several times.
 */
final class FinalTallies {
    /** The number of extra schedules for a test whose only failure was exceeding a limit. Each may take seconds. */
    private static final int SCHEDULES_AFTER_EXCESS = 3;

    private final SuiteOptions options;
    private final TestRoster roster;
    private final ClassResults results;
    private final BooleanSupplier stopped;
    /** The retired tests that have already been retried to see whether they pass quickly in another schedule. */
    private final Set<String> retried = new HashSet<>();

    /** @param stopped returns true if the run has to end early */
    FinalTallies(SuiteOptions options, TestRoster roster, ClassResults results, BooleanSupplier stopped) {
        this.options = options;
        this.roster = roster;
        this.results = results;
        this.stopped = stopped;
    }

    /** Adds the tests that never ran, and settles those that were retired. That may take more executions. */
    void complete(TestExecutor executor) {
        addTestsWithoutResult();
        roster.retired().forEach(this::rejectOtherInvocations);
        for (String test : roster.retired().keySet()) {
            if (retried.add(test)) {
                lookForQuickPass(executor, test);
            }
        }
    }

    private void addTestsWithoutResult() {
        for (String test : roster.known()) {
            if (!TestRoster.covers(results.tallies().keySet(), test)) {
                // A framework reports nothing for a parameterized test with no data rows. Any other test was lost.
                results.tally(test).skipped = roster.wasOffered(test);
            }
        }
    }

    /** Marks all invocations of an unsupported method as unsupported, because a framework cannot skip just one. */
    private void rejectOtherInvocations(String invocation, SuiteExecution execution) {
        UncontrolledBehavior rejection = execution.rejection(invocation);
        if (rejection == null) {
            return;
        }
        for (String method : roster.known()) {
            if (TestSelection.isOf(invocation, method)) {
                results.talliesOf(method).forEach(tally -> tally.rejection = rejection);
            }
        }
    }

    /**
     * Looks for a schedule in which a test that exceeded a limit passes quickly. Such a test is flaky because of a
     * livelock, and is not just slow.
     */
    private void lookForQuickPass(TestExecutor executor, String test) {
        TestTally tally = results.tally(test);
        if (tally.rejection != null || test.equals(TestProgress.FIXTURE)) {
            return;
        }
        // A busy test can still run on its own, so it gets all of these schedules.
        boolean isBusy = roster.busy().contains(test);
        Interleaving alone =
                options.defaultSchedule(Objects.requireNonNull(roster.retired().get(test)).narrowedTo(test));
        int schedules = Math.min(SCHEDULES_AFTER_EXCESS, options.plan().executions() - 1);
        for (int number = 1; number <= schedules && !stopped.getAsBoolean(); number++) {
            if (tally.passing != null && !isBusy) {
                return;
            }
            Optional<SuiteExecution> quickPass =
                    executor.passesQuickly(alone, test, new NumberedExecution(options.plan().seed(), number));
            if (quickPass.isPresent()) {
                tally.add(test, quickPass.get(), number);
            }
        }
    }

    /**
     * Notes the evidence that concurrent tests lack. If several reasons apply, the last one wins.
     *
     * @param outOfTime the tests that would have had a second schedule, if there had been time
     */
    void explainGaps(Set<String> outOfTime) {
        results.tallies().values().forEach(tally -> tally.gap = Optional.empty());
        for (String test : outOfTime) {
            if (isConcurrent(test)) {
                explain(test, "the time ran out; increase the time limit");
            }
        }
        for (String test : results.tallies().keySet()) {
            if (results.hasHungAfterTests() && isConcurrent(test)) {
                results.tally(test).gap = Optional.of(new TestTally.Gap("has threads that could not be checked",
                        "a thread of its class kept computing or hung after the tests; stop that thread"));
            }
            if (wasCutShortByLock(test)) {
                explain(test, "a thread blocked on a JDK lock that Heddle does not simulate; guard the shared object"
                        + " with a separate lock");
            }
        }
        if (roster.isCutShort() && options.plan().executions() > 1) {
            results.tallies().keySet().stream().filter(this::isConcurrent)
                    .forEach(test -> explain(test, "its spec has a test that cannot finish under Heddle: "
                            + String.join(", ", roster.retired().keySet()) + "; exclude that test"));
        }
        for (String test : roster.busy()) {
            if (results.tally(test).executions == 1 && options.plan().executions() > 1) {
                explain(test, "it keeps too busy; run it on its own");
            }
        }
    }

    private void explain(String test, String advice) {
        TestTally tally = results.tally(test);
        String message = tally.executions == 1
                ? "is concurrent, but ran only in the default schedule"
                : "is concurrent, but its search ended early";
        tally.gap = Optional.of(new TestTally.Gap(message, advice));
    }

    /** Returns true for a test that has run, and that other schedules could affect. */
    private boolean isConcurrent(String test) {
        return !test.equals(TestProgress.FIXTURE) && results.tally(test).executions > 0
                && results.defaultExecution().filter(execution -> execution.isConcurrent(test)).isPresent();
    }

    /** Returns true if an unsimulated lock ended the search for a concurrent test. */
    private boolean wasCutShortByLock(String test) {
        SuiteExecution last = roster.retired().getOrDefault(test, roster.retired().get(TestProgress.FIXTURE));
        if (last == null || test.equals(TestProgress.FIXTURE)) {
            return false;
        }
        boolean hasBlocked = last.tests().stream().anyMatch(last::isInconclusive);
        return last.isInconclusive(test) || (hasBlocked && isConcurrent(test));
    }
}
