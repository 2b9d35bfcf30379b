package dev.heddle.runner.result;

import dev.heddle.harness.search.Tally;
import dev.heddle.harness.support.text.Quantity;
import java.util.Optional;

/**
 * The point at which a search has last run a new branch of the application, or loaded a new class of a library.
 *
 * @param executions the number of executions that had ended by then
 * @param nanos the real time since the start of the search
 */
public record LastGrowth(long executions, long nanos) {
    /** The value for a search whose code is not measured. */
    public static final LastGrowth NONE = new LastGrowth(0, 0);

    /** Returns the point for two searches that have run side by side. */
    LastGrowth plus(LastGrowth other) {
        return new LastGrowth(executions + other.executions, Math.max(nanos, other.nanos));
    }

    /** Returns true if the second half of the executions may have reached new code. */
    public boolean isRecent(Tally tally) {
        return 2 * executions > tally.executions();
    }

    /** Returns the sentences that say whether a longer search is worthwhile, if that was measured. */
    Optional<String> advice(Tally tally) {
        if (equals(NONE) || tally.executions() == 0) {
            return Optional.empty();
        }
        String verdict = isRecent(tally) ? "Coverage may still be growing; run a longer search."
                : "The second half of the executions reached no new code.";
        return Optional.of(verdict + " New code was last reached after " + Quantity.ofTime(nanos) + " and "
                + Quantity.of(executions, "execution")
                + ". In a library, only a class that is loaded counts as new code, and bugs may lie far beyond that.");
    }
}
