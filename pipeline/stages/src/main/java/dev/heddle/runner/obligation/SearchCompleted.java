package dev.heddle.runner.obligation;

import dev.heddle.harness.run.ExecutionEnd;
import java.util.Optional;

/**
 * The obligation that the executions ran, and reached their checks.
 *
 * @param lost a sentence about executions that no process reported
 */
record SearchCompleted(Optional<String> lost) implements Obligation {
    @Override
    public ObligationType type() {
        return ObligationType.COMPLETED;
    }

    @Override
    public Assessment assess(Observed observed) {
        if (lost.isPresent()) {
            return Assessment.refuted(this, lost.get());
        }
        if (observed.executions() == 0) {
            return Assessment.missing(this, "the time ran out before the first random execution had ended; increase"
                    + " the time limit, or shorten the executions with simulatedTime"
                    + CallSwept.allOf(observed).stream().map(CallSwept::estimate).findFirst().orElse(""));
        }
        // Any violation that did not end the search was accepted.
        if (observed.count(ExecutionEnd.FAILURE) == observed.executions()) {
            return Assessment.missing(
                    this, Observed.NOTHING + "every execution ended at an accepted failure; fix that bug first");
        }
        return Assessment.met(this);
    }
}
