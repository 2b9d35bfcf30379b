package dev.heddle.runner;

import dev.heddle.harness.failure.HookError;
import dev.heddle.harness.failure.UncontrolledBehavior;
import dev.heddle.harness.fuzz.Find;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.minimizer.explanation.Story;
import dev.heddle.runner.process.ExitCode;
import java.nio.file.Path;

/**
 * A find of a search, with its files.
 *
 * @param schedule the saved schedule, or null if it could not be saved
 * @param minimized the result of minimizing, or null if that was not tried
 * @param story the story of the {@link #shortest} schedule
 */
public record SavedFind(Find find, Path schedule, Verification verification, MinimizedFind minimized, Story story) {
    SavedFind(Find find, Path schedule) {
        this(find, schedule, Verification.NONE, null, Story.NONE);
    }

    SavedFind withMinimized(MinimizedFind result) {
        return new SavedFind(find, schedule, verification, result, result.story());
    }

    SavedFind withStory(Story told) {
        return new SavedFind(find, schedule, verification, minimized, told);
    }

    /** Returns the violation, or null. */
    public Violation violation() {
        return find.outcome() instanceof Outcome.Violated violated ? violated.violation() : null;
    }

    /** Returns the target's uncontrolled behavior that ended the execution, or null. */
    public UncontrolledBehavior uncontrolled() {
        return find.outcome() instanceof Outcome.Rejected rejected ? rejected.uncontrolled() : null;
    }

    boolean exceedsLimit() {
        return uncontrolled() != null && uncontrolled().exceedsLimit();
    }

    /** Returns the error of the scenario's own code, or null. */
    public HookError error() {
        return find.outcome() instanceof Outcome.Faulty faulty ? faulty.error() : null;
    }

    /** Returns one line about uncontrolled behavior, in the search or in the verifying replay, or null. */
    public String rejection() {
        return uncontrolled() != null ? uncontrolled().what() : verification.rejection();
    }

    /** Returns the run's exit code if this is the primary find. */
    public int exit() {
        if (error() != null) {
            return ExitCode.USAGE;
        }
        return uncontrolled() != null ? ExitCode.REJECTED : verification.exit();
    }

    /** Returns true if a violation's schedule was saved and did not fail verification. */
    public boolean replayable() {
        return exit() == ExitCode.VIOLATION && schedule != null;
    }

    /** Returns true if a minimized schedule was saved and did not fail verification. */
    public boolean shortened() {
        return minimized != null && minimized.replayable();
    }

    /** Returns the minimized schedule if usable, otherwise the original. */
    public Path shortest() {
        return shortened() ? minimized.schedule() : schedule;
    }

    /** Returns the violation of the {@link #shortest} schedule. */
    public Violation shortestViolation() {
        return shortened() ? minimized.minimized().execution().violation() : violation();
    }
}
