package dev.heddle.runner.suite;

import static dev.heddle.runner.suite.TestRoster.covers;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which tests of a class get no more schedules. Tests may depend on each other, so it runs the remaining tests
 * whenever it leaves some out, to see whether they still pass.
 */
final class TestPruner {
    private final SuiteOptions options;
    private final TestRoster roster;
    private final ClassResults results;

    TestPruner(SuiteOptions options, TestRoster roster, ClassResults results) {
        this.options = options;
        this.roster = roster;
        this.results = results;
    }

    /** Finishes the tests for which the default schedule is enough. */
    void finishAfterDefault(TestExecutor executor, SuiteExecution byDefault) {
        if (byDefault.progress().isComplete() && options.plan().executions() > 1) {
            finish(executor, roster.known().stream().filter(test -> !needsSearch(test, byDefault)).toList());
        }
    }

    private boolean needsSearch(String test, SuiteExecution byDefault) {
        boolean hasRun = covers(Set.copyOf(byDefault.tests()), test);
        if (!hasRun) {
            return true;
        }
        boolean hasFailed = results.talliesOf(test).anyMatch(TestTally::hasFailed);
        boolean isUnchanged = options.changes().isPresent() && !covers(byDefault.progress().changedTests(), test);
        if (isUnchanged && !hasFailed) {
            return false;
        }
        if (!options.plan().isTimed()) {
            // The user has asked for a number of schedules.
            return true;
        }
        return byDefault.isConcurrent(test) || covers(byDefault.progress().varyingTests(), test);
    }

    /** Finishes the tests that are known to fail, so that a time limit is spent on the others. */
    void finishFailedTests(TestExecutor executor) {
        if (options.plan().isTimed() && results.tallies().values().stream().anyMatch(TestTally::isSettledFailure)) {
            finish(executor, roster.known().stream().filter(this::isNewlySettled).toList());
        }
    }

    private boolean isNewlySettled(String test) {
        if (roster.isFinished(test) || roster.isRetired(test)) {
            return false;
        }
        return results.talliesOf(test).anyMatch(TestTally::isSettledFailure)
                && results.talliesOf(test).noneMatch(TestTally::isOpen);
    }

    /** Stops running some tests, unless the other tests or a fixture need them in order to pass. */
    private void finish(TestExecutor executor, List<String> tests) {
        if (tests.isEmpty()) {
            return;
        }
        roster.finish(tests);
        List<String> dependents = findDependents(executor);
        if (!dependents.isEmpty()) {
            roster.keepRunning(tests);
        }
    }

    /** Ends the search for some tests after an inconclusive execution, and for all that would fail without them. */
    void retire(TestExecutor executor, List<String> tests, SuiteExecution execution, String reason) {
        if (tests.isEmpty()) {
            return;
        }
        String className = roster.selection().className();
        for (String test : tests) {
            roster.retire(test, execution);
            String name = test.equals(TestProgress.FIXTURE) ? className : className + "#" + test;
            String omission = "further schedules of " + name + " (" + reason + ")";
            results.remarks().add(new Remark(Remark.Topic.SOUGHT, omission));
        }
        retire(executor, findDependents(executor), execution, "it depends on a test whose search ended early");
    }

    /** Runs the remaining tests. Returns those, and the fixture, that pass by default only with the excluded tests. */
    private List<String> findDependents(TestExecutor executor) {
        if (roster.hasNothingToRun() || roster.isInseparable()) {
            return List.of();
        }
        TestSelection remaining = roster.running();
        SuiteExecution withoutExcluded = executor.runDefault(options.defaultSchedule(remaining));
        SuiteExecution withAll = results.defaultExecution().orElseThrow();
        return Stream.concat(withAll.tests().stream().filter(remaining::includes), Stream.of(TestProgress.FIXTURE))
                .filter(test -> withAll.passed(test) && !withoutExcluded.passed(test))
                .filter(test -> !roster.isRetired(test)).toList();
    }

    /** Returns the tests that are still searched, and whose outcome may change with more schedules. */
    Set<String> openTests() {
        TestSelection running = roster.running();
        return results.tallies().keySet().stream().filter(test -> !test.equals(TestProgress.FIXTURE))
                .filter(test -> running.includes(test) && results.tally(test).isOpen())
                .filter(test -> !roster.isFinished(test) && !roster.isFinished(TestSelection.method(test)))
                .collect(Collectors.toSet());
    }
}
