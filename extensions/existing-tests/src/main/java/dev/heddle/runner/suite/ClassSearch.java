package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.runner.settings.InterleavingPlan;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs the tests of one class under many schedules, and tracks the progress.
 *
 * <p>Each execution runs the whole class, as a build would, so fixtures work as usual and tests may depend on each
 * other. Workers run schedules in parallel, but the results are counted in numerical order, so that they do not depend
 * on the workers. This object's lock guards the counting, and so all of its parts.
 */
final class ClassSearch {
    private final SuiteOptions options;
    private final Consumer<String> notes;
    private final TestRoster roster;
    private final ClassResults results;
    private final ClassExecutions runs;
    private final TestPruner pruner;
    private final ScheduleCounter counter;
    private final FinalTallies finalTallies;

    /** The executions that finished before a lower-numbered one, by number. */
    private final Map<Integer, SuiteExecution> uncounted = new HashMap<>();
    private final Set<Long> fingerprints = new HashSet<>();
    private int countedSchedules;
    /** The number of schedules in a row that have repeated an earlier one. */
    private int repetitions;
    private long spentNanos;

    private volatile ClassProgress classProgress = ClassProgress.NONE;
    /** The tests that the next execution is expected to run. */
    private volatile TestSelection upcoming;

    /** @param stopped returns true if the run has to end early */
    ClassSearch(TestSelection selection, SuiteOptions options, Consumer<String> notes, BooleanSupplier stopped) {
        this.options = options;
        this.notes = notes;
        roster = new TestRoster(selection);
        results = new ClassResults(selection.className(), options);
        runs = new ClassExecutions(options, results, stopped);
        pruner = new TestPruner(options, roster, results);
        counter = new ScheduleCounter(roster, results, runs, pruner);
        finalTallies = new FinalTallies(options, roster, results, stopped);
        upcoming = selection;
    }

    ClassProgress classProgress() {
        return classProgress;
    }

    Set<Remark> remarks() {
        return results.remarks();
    }

    ThreadWarnings warnings() {
        return results.warnings();
    }

    /** Returns the failures of a test that need a longer delay than a busy machine gives. */
    synchronized List<TestTally> improbable(String test) {
        return results.improbable(test);
    }

    /**
     * Runs a schedule. Number 0 includes the regression schedules, and must finish before any other starts.
     * Thread-safe.
     */
    void run(TestExecutor executor, int number) {
        long startNanos = WallClock.nanos();
        if (number == 0) {
            runFirst(executor, startNanos);
            return;
        }
        SuiteExecution execution = runs.run(executor, upcoming, number);
        countInOrder(executor, number, execution, startNanos);
    }

    private synchronized void runFirst(TestExecutor executor, long startNanos) {
        assert countedSchedules == 0 : "schedule 0 has already run";
        new RegressionReplays(options, executor, results, notes).run(roster.selection());
        if (options.plan().executions() > 0) {
            searchDefaultSchedule(executor);
        }
        countedSchedules++;
        publishProgress(startNanos);
    }

    private void searchDefaultSchedule(TestExecutor executor) {
        Optional<SuiteExecution> byDefault = count(executor, Optional.empty());
        if (byDefault.isPresent()) {
            results.setDefaultExecution(byDefault.get());
            runs.learnFrom(byDefault.get());
            pruner.finishAfterDefault(executor, byDefault.get());
        }
    }

    private synchronized void countInOrder(TestExecutor executor, int number, SuiteExecution execution,
            long startNanos) {
        assert countedSchedules > 0 : "schedule " + number + " has run before schedule 0";
        assert number >= countedSchedules && !uncounted.containsKey(number) : "schedule " + number + " has run twice";
        uncounted.put(number, execution);
        while (uncounted.containsKey(countedSchedules)) {
            SuiteExecution next = uncounted.remove(countedSchedules);
            if (!roster.hasNothingToRun()) {
                count(executor, Optional.of(next));
                pruner.finishFailedTests(executor);
            }
            countedSchedules++;
        }
        publishProgress(startNanos);
    }

    /** Counts the schedule that is next in order. Returns its last execution, or empty if the run was stopped. */
    private Optional<SuiteExecution> count(TestExecutor executor, Optional<SuiteExecution> early) {
        Optional<SuiteExecution> last = counter.count(executor, countedSchedules, early);
        if (last.isPresent()) {
            boolean isNew = fingerprints.add(last.get().fingerprint());
            repetitions = isNew ? 0 : repetitions + 1;
        } else {
            repetitions = 0;
        }
        return last;
    }

    private void publishProgress(long startNanos) {
        spentNanos += WallClock.nanos() - startNanos;
        upcoming = roster.running();
        Map<String, TestTally> tallies = results.tallies();
        int tests = tallies.size() - (tallies.containsKey(TestProgress.FIXTURE) ? 1 : 0);
        long open = pruner.openTests().size();
        long failing = tallies.values().stream().filter(TestTally::hasFailed).count();
        long settled = tallies.values().stream().filter(TestTally::isSettledFailure).count() + warnings().settled();
        classProgress = new ClassProgress(
                countedSchedules, fingerprints.size(), tests, open, failing, settled, isOver(open, failing));
    }

    private boolean isOver(long openTests, long failingTests) {
        boolean matchesNoTest = roster.known().isEmpty() && failingTests == 0;
        if (matchesNoTest || roster.hasNothingToRun()) {
            return true;
        }
        if (!options.plan().isTimed()) {
            // The user has asked for a number of schedules.
            return false;
        }
        return openTests == 0 || repetitions >= options.plan().budget().maxRepetitions();
    }

    /** Returns the results so far, keyed by test name. A test that never ran has an empty tally. */
    synchronized Map<String, TestTally> tallies(TestExecutor executor) {
        finalTallies.complete(executor);
        finalTallies.explainGaps(hadNoTimeForSecondSchedule() ? pruner.openTests() : Set.of());
        return new LinkedHashMap<>(results.tallies());
    }

    private boolean hadNoTimeForSecondSchedule() {
        InterleavingPlan plan = options.plan();
        boolean wantsMore = plan.isTimed() && plan.executions() > 1 && !classProgress.over();
        return wantsMore && countedSchedules == 1 && !runs.isStopped();
    }

    /** Returns the number of tests that have run a changed line in the default schedule. */
    synchronized int changedTests() {
        return results.defaultExecution().map(execution -> execution.progress().changedTests().size()).orElse(0);
    }

    /** Returns the real time that all workers have spent running schedules. */
    synchronized double seconds() {
        return spentNanos / 1e9;
    }
}
