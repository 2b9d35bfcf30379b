package dev.heddle.harness.search;

import dev.heddle.harness.search.trial.Priority;

/** The division of a search's steps between its random executions and its planned trials. Not thread-safe. */
final class StepShares {
    private long randomSteps;
    private long plannedSteps;
    private long largestBatchSteps;

    void add(Priority priority, long steps) {
        if (priority == Priority.RANDOM_EXECUTION) {
            randomSteps += steps;
        } else {
            plannedSteps += steps;
            largestBatchSteps = Math.max(largestBatchSteps, steps);
        }
    }

    /** Returns true if another planned batch like the earlier ones would leave the random executions less than half. */
    boolean isRandomNext() {
        return randomSteps <= plannedSteps + largestBatchSteps;
    }
}
