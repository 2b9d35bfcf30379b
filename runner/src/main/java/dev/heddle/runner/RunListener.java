package dev.heddle.runner;

import dev.heddle.report.explanation.Explanation;

/** A listener for the progress of a run. */
public interface RunListener {
    /** Called as soon as the explanation of a failure is available. */
    default void explained(Explanation explanation) {}

    /** Called several times a second with the current status. */
    default void progress(String status) {}

    /** Called before work that takes seconds and reports no progress. */
    default void begins(String work) {}

    /** Called with an informational message that is not part of the result. */
    default void note(String message) {}
}
