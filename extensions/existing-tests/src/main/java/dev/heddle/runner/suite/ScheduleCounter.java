package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.search.strategy.DelayLimit;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Counts the results of a class's schedules. A test that is unsupported or does not finish spoils the results of the
 * tests after it, so the schedule is then run again without that test.
 */
final class ScheduleCounter {
    private final TestRoster roster;
    private final ClassResults results;
    private final ClassExecutions executions;
    private final TestPruner pruner;

    /**
     * The state of one schedule across its executions.
     *
     * @param counted the tests whose result in this schedule has been counted
     * @param leftOut the tests that its next execution omits
     */
    private record Counting(TestExecutor executor, int number, Set<String> counted, Set<String> leftOut) {}

    /** An execution that has been counted. */
    private record Counted(SuiteExecution execution, boolean needsRerun) {}

    ScheduleCounter(TestRoster roster, ClassResults results, ClassExecutions executions, TestPruner pruner) {
        this.roster = roster;
        this.results = results;
        this.executions = executions;
        this.pruner = pruner;
    }

    /**
     * Counts the results of one schedule, and runs the executions that this needs.
     *
     * @param early an execution of this schedule that a worker has run in advance, possibly with other tests
     * @return the last execution; empty if the run was stopped before the first
     */
    Optional<SuiteExecution> count(TestExecutor executor, int number, Optional<SuiteExecution> early) {
        if (executions.isStopped()) {
            return Optional.empty();
        }
        Counting counting = new Counting(executor, number, new HashSet<>(), roster.leftOut());
        boolean hasSameTests = early.isPresent() && early.get().interleaving().selection().equals(roster.running());
        Counted last = confirmAndCount(counting, hasSameTests ? early.get() : runExecution(counting));
        while (last.needsRerun && !executions.isStopped()) {
            last = confirmAndCount(counting, runExecution(counting));
        }
        return Optional.of(last.execution);
    }

    private SuiteExecution runExecution(Counting counting) {
        return executions.run(counting.executor, roster.selectionWithout(counting.leftOut), counting.number);
    }

    private Counted confirmAndCount(Counting counting, SuiteExecution execution) {
        SuiteExecution confirmation = executions.confirm(counting.executor, execution, counting.number);
        List<String> tooBusy = executions.tooBusyToConfirm(counting.executor, execution, confirmation);
        if (tooBusy.isEmpty()) {
            boolean needsRerun = countConfirmed(counting, confirmation);
            return new Counted(confirmation, needsRerun);
        }
        retireBusyTests(counting.executor, tooBusy, execution);
        countUnconfirmed(counting, execution, confirmation);
        boolean leavesOutMore = counting.leftOut.addAll(roster.leftOut());
        return new Counted(execution, leavesOutMore && !roster.knownWithout(counting.leftOut).isEmpty());
    }

    /** Returns true if the schedule has to run again, because some tests have no result yet. */
    private boolean countConfirmed(Counting counting, SuiteExecution execution) {
        TestProgress progress = execution.progress();
        results.remarks().addAll(progress.remarks());
        if (counting.number > 0) {
            results.remarks().add(new Remark(Remark.Topic.BOUND, DelayLimit.boundOfSearch(progress.jvms().size())));
        }
        if (endedAtUnknownTest(progress)) {
            // Once its tests are selected by name, a framework can report which of them hangs.
            List<String> names = executions.listTests(counting.executor, roster.selection());
            if (!names.isEmpty()) {
                roster.selectByName(names);
                return true;
            }
        }
        roster.learnTestsOf(execution);
        boolean fixturePassed = execution.passed(TestProgress.FIXTURE);
        if (fixturePassed) {
            roster.markOffered(progress.planned());
        }
        countTests(counting, execution);
        countThreads(counting, execution);
        pruner.retire(counting.executor, execution.tests().stream().filter(execution::isInconclusive).toList(),
                execution,
                "a thread blocked on a JDK lock that Heddle does not simulate");
        boolean needsRerun = leaveOutObstacles(counting, execution);
        if (fixturePassed && !needsRerun && !counting.counted.contains(TestProgress.FIXTURE)) {
            results.tally(TestProgress.FIXTURE).add(TestProgress.FIXTURE, execution, counting.number);
        }
        return needsRerun;
    }

    /** Returns true if an execution of the whole class ended early, and the framework has not announced its tests. */
    private boolean endedAtUnknownTest(TestProgress progress) {
        boolean endedEarly = !progress.isComplete() && !executions.isStopped();
        return endedEarly && !progress.isMultiJvm() && progress.planned().isEmpty()
                && roster.selection().tests().isEmpty();
    }

    /**
     * Counts new results. Once a test is retired, later results count only if they are unsupported, because the retired
     * test may have affected them.
     */
    private void countTests(Counting counting, SuiteExecution execution) {
        boolean isTrusted = true;
        for (String test : execution.tests()) {
            // Each test gets a tally in the order in which it ran, even if its result does not count.
            results.tally(test);
            boolean isUncontrolled = execution.uncontrolled(test) != null;
            boolean isUnsupported = isUncontrolled && !execution.failed(test);
            if (!isTrusted && !isUnsupported) {
                continue;
            }
            if (isUncontrolled) {
                roster.retire(test, execution);
                isTrusted = false;
            }
            boolean isNew = counting.counted.add(test);
            // The result that retires a test counts even if an earlier execution of this schedule has had another.
            if (isNew || roster.retired().get(test) == execution) {
                countResult(counting, test, execution);
            }
        }
    }

    /** Counts a failure as a pass with a question, if it needs a longer delay than a busy machine gives. */
    private void countResult(Counting counting, String test, SuiteExecution execution) {
        Optional<SuiteExecution> inPractice = executions.isStopped()
                ? Optional.empty()
                : results.passInPractice(test, execution, counting.executor);
        results.tally(test).add(test, inPractice.orElse(execution), counting.number);
        if (inPractice.isPresent()) {
            results.addImprobable(test, execution, counting.number);
        }
    }

    private void countThreads(Counting counting, SuiteExecution execution) {
        results.warnings().add(execution, counting.number, counting.executor);
        if (executions.hungAfterTests(execution)) {
            results.markHungAfterTests();
            results.remarks().add(new Remark(Remark.Topic.SOUGHT, "threads that die or stay blocked in "
                    + roster.selection().className() + " (a thread kept computing after the tests)"));
        }
    }

    /** Returns true if an execution without the obstacles can give results that are still missing. */
    private boolean leaveOutObstacles(Counting counting, SuiteExecution execution) {
        List<String> obstacles = obstacles(execution);
        boolean leavesOutMore = counting.leftOut.addAll(obstacles);
        if (!leavesOutMore || roster.isInseparable() || obstacles.contains(TestProgress.FIXTURE)) {
            return false;
        }
        return roster.knownWithout(counting.leftOut).stream()
                .anyMatch(test -> !TestRoster.covers(counting.counted, test));
    }

    /** Returns the tests to exclude after an execution or, if there are none, the test that ended it early. */
    private List<String> obstacles(SuiteExecution execution) {
        if (execution.hasUncontrolledTest()) {
            return List.copyOf(roster.retired().keySet());
        }
        List<String> tests = execution.tests();
        if (execution.progress().isComplete() || tests.isEmpty()) {
            return List.of();
        }
        return List.of(tests.getLast());
    }

    private void retireBusyTests(TestExecutor executor, List<String> tests, SuiteExecution throttled) {
        roster.learnTestsOf(throttled);
        roster.markBusy(tests);
        if (results.defaultExecution().isEmpty()) {
            // This is the default schedule, and the pruner needs its results to find the dependent tests.
            results.setDefaultExecution(throttled);
        }
        pruner.retire(executor, tests, throttled, "it keeps too busy to be replayed");
    }

    /** Counts the tests of a throttled execution that will not run again, although its confirmation has ended early. */
    private void countUnconfirmed(Counting counting, SuiteExecution throttled, SuiteExecution confirmation) {
        List<String> remaining = roster.knownWithout(roster.leftOut());
        for (String test : throttled.tests()) {
            boolean runsAgain = remaining.stream().anyMatch(method -> TestSelection.isOf(test, method));
            if (runsAgain || counting.counted.contains(test)) {
                continue;
            }
            counting.counted.add(test);
            TestTally tally = results.tally(test);
            if (!throttled.failed(test)) {
                tally.add(test, throttled, counting.number);
            } else if (confirmation.tests().contains(test) && confirmation.uncontrolled(test) == null) {
                tally.add(test, confirmation, counting.number);
            } else {
                // Nothing can tell whether the throttle has caused this failure.
                tally.rejection = confirmation.excess(confirmation.overLimit().get(0));
            }
        }
    }
}
