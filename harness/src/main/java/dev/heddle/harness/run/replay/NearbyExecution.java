package dev.heddle.harness.run.replay;

import dev.heddle.harness.run.Divergence;
import dev.heddle.harness.run.Outcome;
import java.util.Optional;

/**
 * An execution near a saved schedule.
 *
 * @param executed the schedule that repeats the execution
 * @param attempted that schedule, with the events that were skipped
 * @param isEventForEvent true if no step was added, and no event was skipped
 * @param lost the first command or fault that did not happen, numbered as in the saved schedule
 */
public record NearbyExecution(Variant executed, Variant attempted, Conclusion conclusion, Outcome outcome,
        boolean isEventForEvent, Optional<Divergence> lost) {
    /** The kinds of result, from the one that says the least to the one that says the most. */
    public enum Conclusion {
        /** A command or a fault did not happen, or an accepted failure ended the execution. */
        INCOMPLETE,
        /** All commands and faults happened, but a limit left a check undecided. */
        UNDECIDED,
        PASSED,
        QUESTION,
        /** A violation other than the recorded one. */
        VIOLATION,
        RECORDED_VIOLATION,
        UNSUPPORTED
    }
}
