package dev.heddle.runner;

import dev.heddle.report.explanation.Explanation;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/** A listener for the progress of a run. */
public interface RunListener {
    /** Called with the one-line verdict on a failure, before the failure is explained. */
    default void failed(String verdict) {}

    /**
     * Called as soon as the explanation of a failure is available.
     *
     * @param sources finds a source file by its name
     * @param nanos the real time spent on explaining
     */
    default void explained(Explanation explanation, Function<String, Optional<Path>> sources, long nanos) {}

    /** Called several times a second with the current status. */
    default void progress(String status) {}

    /** Called before work that takes seconds and reports no progress. */
    default void begins(String work) {}

    /** Called with an informational message that is not part of the result. */
    default void note(String message) {}
}
