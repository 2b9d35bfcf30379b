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
     * Notes why some concurrent tests had only one schedule. If several reasons apply, the last one wins.
     *
     * @param outOfTime the tests that would have had a second schedule, if there had been time
     */
    void explainSingleSchedules(Set<String> outOfTime) {
        results.tallies().values().forEach(tally -> tally.whyOneSchedule = Optional.empty());
        for (String test : outOfTime) {
            if (results.defaultExecution().orElseThrow().isConcurrent(test)) {
                explain(test, "the time ran out; increase the time limit");
            }
        }
        for (String test : results.tallies().keySet()) {
            if (wasCutShortByLock(test)) {
                explain(test, "a thread blocked on a JDK lock that Heddle does not simulate; guard the shared object"
                        + " with a separate lock");
            }
        }
        if (roster.isCutShort() && options.plan().executions() > 1) {
            results.tallies().values().stream().filter(tally -> tally.executions == 1)
                    .forEach(tally -> tally.whyOneSchedule =
                            Optional.of("its spec has a test that cannot finish under Heddle: "
                                    + String.join(", ", roster.retired().keySet()) + "; exclude that test"));
        }
        for (String test : roster.busy()) {
            if (results.tally(test).executions == 1 && options.plan().executions() > 1) {
                explain(test, "it keeps too busy; run it on its own");
            }
        }
    }

    private void explain(String test, String whyOneSchedule) {
        results.tally(test).whyOneSchedule = Optional.of(whyOneSchedule);
    }

    /** Returns true if an unsimulated lock ended the search for a concurrent test before its second schedule. */
    private boolean wasCutShortByLock(String test) {
        if (test.equals(TestProgress.FIXTURE) || results.tally(test).executions != 1) {
            return false;
        }
        SuiteExecution last = roster.retired().getOrDefault(test, roster.retired().get(TestProgress.FIXTURE));
        if (last == null || last.tests().stream().noneMatch(last::isInconclusive)) {
            return false;
        }
        return results.defaultExecution().orElseThrow().progress().concurrentTests().contains(test);
    }
}
