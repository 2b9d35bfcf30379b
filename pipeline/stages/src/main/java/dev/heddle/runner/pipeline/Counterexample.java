package dev.heddle.runner.pipeline;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A failing execution of a scenario or a test, on its way through the {@link Pipeline}. Its schedule is on disk before
 * any stage is called, and each stage leaves a usable result.
 */
public interface Counterexample {
    /** Returns the schedule file, or null if the schedule could only be printed. */
    @Nullable
    Path schedule();

    /** Examines the failure. Returns false if the stages do not apply to it. */
    boolean screen();

    /** Looks for a shorter schedule with the same failure, and saves it. */
    void minimize();

    /** Computes the explanation of the shortest schedule that reproduces the failure. */
    void explain();

    /** Saves the report page. */
    void save();
}
