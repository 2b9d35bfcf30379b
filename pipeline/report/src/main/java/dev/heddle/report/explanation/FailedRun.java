package dev.heddle.report.explanation;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.schedule.Schedule;
import java.util.concurrent.CancellationException;

/** A failing execution, with the means to run it and its variants again. */
record FailedRun(Replays replays, Narrator.Requester requester, AnnotatedExecution execution, Violation violation) {
    Schedule schedule() {
        return execution.schedule();
    }

    /**
     * Runs the failing schedule again.
     *
     * @throws CancellationException if there is no time for that, or if the violation does not occur
     */
    void repeat(StepListener listener) {
        requireTime();
        Outcome outcome = replays.repeat(schedule(), violation, listener);
        if (!(outcome instanceof Outcome.Violated end && end.violation().sameSignature(violation))) {
            throw new CancellationException("the violation does not occur again");
        }
    }

    /**
     * Runs a variant, whatever its outcome.
     *
     * @throws CancellationException if there is no time for that
     */
    void replay(Schedule variant, StepListener listener) {
        requireTime();
        replays.run(variant, listener);
    }

    private void requireTime() {
        if (requester.isInterrupted()) {
            throw new CancellationException("the run was interrupted");
        }
    }
}
