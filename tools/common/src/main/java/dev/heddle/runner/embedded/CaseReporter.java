package dev.heddle.runner.embedded;

import dev.heddle.runner.UsageException;

/** A test framework's receiver of a scenario's test cases. */
public interface CaseReporter {

    default void started(String name) {}

    /**
     * Ends the case that has started last.
     *
     * @param outcome returns if the case has passed. Otherwise it throws a {@link SkippedCaseException}, an
     *     {@link AssertionError} or a {@link UsageException}.
     */
    void ended(Runnable outcome);
}
