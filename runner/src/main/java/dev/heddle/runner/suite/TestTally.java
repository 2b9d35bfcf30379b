package dev.heddle.runner.suite;

import dev.heddle.harness.failure.UncontrolledBehavior;

/** The results of one test so far. */
final class TestTally {
    /** The number of executions in which the test has passed or failed. */
    int executions;
    int failures;
    Integer firstFailed;
    UncontrolledBehavior rejection;

    /** True if the framework has skipped the test on purpose. */
    boolean skipped;
    /** See {@link TestVerdict.Executions#neglected}. */
    boolean neglected;

    /** A failing trial, if possible one in which no other test has failed before; or null. */
    Trial failing;

    /** True if {@link #failing} is the replay of a kept schedule. */
    boolean kept;

    /** A passing trial, or null. */
    Trial passing;

    /** Counts the result of an execution of the search. */
    void add(String test, Trial trial, int execution) {
        executions += trial.passed(test) || trial.failed(test) ? 1 : 0;
        if (trial.failed(test)) {
            failures++;
            firstFailed = firstFailed == null ? execution : firstFailed;
            if (failing == null || !kept && isClearer(trial, failing, test)) {
                failing = trial;
            }
        } else {
            addOther(test, trial);
        }
    }

    /** Returns true if only the second trial has an earlier failure that may have caused the test's own. */
    private static boolean isClearer(Trial trial, Trial other, String test) {
        return trial.excess(test) == null && trial.failedBefore(test).isEmpty() && other.failedBefore(test).isPresent();
    }

    /** Records the result of a kept schedule. */
    void addKept(String test, Trial trial) {
        if (trial.failed(test)) {
            failing = trial;
            kept = true;
        } else {
            addOther(test, trial);
        }
    }

    /** Returns true if the test is flaky, or has failed in so many orders that it is not expected to pass. */
    boolean isSettledFailure() {
        return failing != null && (passing != null || executions >= ClassSearch.FEWEST_ORDERS);
    }

    /** Returns true if further orders may change the outcome. */
    boolean isOpen() {
        return executions > 0 && !isSettledFailure();
    }

    /** Returns true if the test has no result at all. */
    boolean isEmpty() {
        return failing == null && passing == null && rejection == null && !skipped;
    }

    private void addOther(String test, Trial trial) {
        if (trial.passed(test)) {
            passing = passing == null ? trial : passing;
        } else if (trial.rejection(test) != null) {
            rejection = trial.rejection(test);
        } else {
            skipped = true;
        }
    }
}
