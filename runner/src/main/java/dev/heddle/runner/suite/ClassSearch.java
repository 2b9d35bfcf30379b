package dev.heddle.runner.suite;

import dev.heddle.harness.run.NumberedExecution;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.suite.TestProgress;
import dev.heddle.harness.suite.TestSelection;
import dev.heddle.runner.UsageException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Runs the tests of one class in many orders, and counts their results.
 *
 * <p>Each execution runs the whole class, as a build would. So fixtures keep their meaning, and tests may build on each
 * other.
 */
final class ClassSearch {
    /** The number of further orders for a test that has only exceeded a limit. Each may take seconds. */
    private static final int ORDERS_AFTER_EXCESS = 3;

    private final TestExecutor executor;
    private final SuiteOptions options;
    private final BooleanSupplier stopped;
    private final Map<String, TestTally> tallies = new LinkedHashMap<>();

    /** The names by which the framework can select tests, in order. */
    private final Set<String> known = new LinkedHashSet<>();
    /** The tests that were rejected or have exceeded a limit, each with its trial. They do not run again. */
    private final Map<String, Trial> retired = new LinkedHashMap<>();
    private TestSelection selection;

    private ClassSearch(TestExecutor executor, TestSelection selection, SuiteOptions options, BooleanSupplier stopped) {
        this.stopped = stopped;
        this.executor = executor;
        this.selection = selection;
        this.options = options;
    }

    /** Returns the results by the names of the tests. A test that never ran has an empty tally. */
    static Map<String, TestTally> run(
            TestExecutor executor, TestSelection selection, SuiteOptions options, BooleanSupplier stopped) {
        ClassSearch search = new ClassSearch(executor, selection, options, stopped);
        options.kept().forEach(search::replayIfSelected);
        for (int i = 0; i < options.executions() && !search.isOver() && !stopped.getAsBoolean(); i++) {
            search.execute(i);
        }
        search.known.stream().filter(test -> !covers(search.tallies.keySet(), test)).forEach(search::tally);
        search.retired.forEach(search::rejectOtherInvocations);
        search.retired.keySet().forEach(search::lookForQuickPass);
        return search.tallies;
    }

    private void replayIfSelected(Schedule kept) {
        TestSelection subject = Order.subject(kept.header());
        for (String test : subject.tests()) {
            if (subject.className().equals(selection.className()) && selection.includes(test)) {
                Trial trial = executor.replay(Order.of(kept), test);
                if (trial.tests().contains(test) || trial.passed(test)) {
                    tally(test).addKept(test, trial);
                } else if (trial.tests().contains(TestProgress.FIXTURE)) {
                    tally(TestProgress.FIXTURE).addKept(TestProgress.FIXTURE, trial);
                } else if (options.executions() == 0) {
                    throw new UsageException("the schedule is about the test '" + test + "', which "
                            + subject.className() + " does not have; correct its target");
                }
            }
        }
    }

    private Order fixed(TestSelection tests) {
        return Order.fixed(tests, options.beginsAt());
    }

    private boolean isOver() {
        return retired.containsKey(TestProgress.FIXTURE) || !retired.isEmpty() && without(retired.keySet()).isEmpty();
    }

    /** Runs the tests in one order. If a test is rejected or does not end, runs that order again without the test. */
    private void execute(int number) {
        Set<String> counted = new HashSet<>();
        Set<String> leftOut = new HashSet<>(retired.keySet());
        boolean again = true;
        while (again && !stopped.getAsBoolean()) {
            TestSelection next = leftOut.isEmpty() ? selection : selection.with(without(leftOut));
            Trial trial = executor.search(fixed(next), "", new NumberedExecution(options.seed(), number));
            TestProgress progress = trial.progress();
            if (!progress.isComplete() && progress.planned().isEmpty() && !stopped.getAsBoolean() && learnNames()) {
                continue;
            }
            known.addAll(progress.planned().isEmpty() ? trial.tests() : progress.planned());
            known.remove(TestProgress.FIXTURE);
            count(trial, number, counted);
            List<String> obstacles = obstacles(trial);
            again = leftOut.addAll(obstacles) && !obstacles.contains(TestProgress.FIXTURE)
                    && without(leftOut).stream().anyMatch(test -> !covers(counted, test));
            if (trial.passed(TestProgress.FIXTURE) && !again && !counted.contains(TestProgress.FIXTURE)) {
                tally(TestProgress.FIXTURE).add(TestProgress.FIXTURE, trial, number);
            }
        }
    }

    /** Returns the tests that have retired in a trial or, if there are none, the test that has ended it early. */
    private List<String> obstacles(Trial trial) {
        List<String> tests = trial.tests();
        List<String> uncontrolled = tests.stream().filter(test -> trial.uncontrolled(test) != null).toList();
        if (!uncontrolled.isEmpty()) {
            return uncontrolled.stream().filter(retired::containsKey).toList();
        }
        return trial.progress().isComplete() || tests.isEmpty() ? List.of() : List.of(tests.get(tests.size() - 1));
    }

    /** Selects all tests by name, so that a framework can tell which test hangs. Returns false if that fails. */
    private boolean learnNames() {
        if (!selection.tests().isEmpty()) {
            return false;
        }
        Order listing = fixed(selection.with(List.of(TestSelection.LIST)));
        selection = selection.with(executor.replay(listing, "").progress().planned());
        return !selection.tests().isEmpty();
    }

    /** Tells a livelock in some orders, which makes a test flaky, from a test that is too slow in all of them. */
    private void lookForQuickPass(String test) {
        TestTally tally = tally(test);
        int orders = tally.rejection != null || test.equals(TestProgress.FIXTURE)
                ? 0
                : Math.min(ORDERS_AFTER_EXCESS, options.executions() - 1);
        for (int i = 1; i <= orders && tally.passing == null && !stopped.getAsBoolean(); i++) {
            NumberedExecution execution = new NumberedExecution(options.seed(), i);
            executor.passesQuickly(fixed(selection.with(List.of(test))), test, execution)
                    .ifPresent(trial -> tally.add(test, trial, (int) execution.number()));
        }
    }

    /**
     * Counts new results. After a test retires, later tests count only if they are rejected, because the retired test
     * may have affected them.
     */
    private void count(Trial trial, int number, Set<String> counted) {
        boolean trusted = true;
        for (String test : trial.tests()) {
            if (trial.rejection(test) != null || trusted && trial.excess(test) != null) {
                retired.put(test, trial);
                trusted = false;
            } else if (!trusted) {
                tally(test);
                continue;
            }
            if (counted.add(test) || retired.get(test) == trial) {
                tally(test).add(test, trial, number);
            }
        }
    }

    /** Rejects all invocations of a rejected method, because a framework cannot leave out just one. */
    private void rejectOtherInvocations(String invocation, Trial trial) {
        for (String method : trial.rejection(invocation) == null ? Set.<String>of() : known) {
            tallies.keySet().stream()
                    .filter(test -> TestSelection.isOf(invocation, method) && TestSelection.isOf(test, method))
                    .forEach(test -> tally(test).rejection = trial.rejection(invocation));
        }
    }

    private List<String> without(Set<String> tests) {
        return known.stream().filter(test -> !covers(tests, test)).toList();
    }

    /** Returns true if a set has a test, or one of its invocations. */
    private static boolean covers(Set<String> tests, String test) {
        return tests.stream().anyMatch(one -> TestSelection.isOf(one, test));
    }

    private TestTally tally(String test) {
        return tallies.computeIfAbsent(test, any -> new TestTally());
    }
}
