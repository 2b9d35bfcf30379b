package dev.heddle.runner.obligation;

import dev.heddle.harness.run.ExecutionEnd;

/** The obligation that the servers started and {@code readyWhen} held, in most executions. */
record SystemReady() implements Obligation {
    @Override
    public ObligationType type() {
        return ObligationType.READY;
    }

    @Override
    public Assessment assess(Observed observed) {
        long notStarted = observed.count(ExecutionEnd.NOT_STARTED);
        if (observed.isAtLeastHalf(notStarted)) {
            return Assessment.refuted(this,
                    observed.inSome(notStarted, "a server never accepted clients; check its arguments and files"));
        }
        long notReady = notStarted + observed.count(ExecutionEnd.NOT_READY);
        if (observed.isAtLeastHalf(notReady)) {
            return Assessment.refuted(this, observed.inSome(notReady,
                    "the readyWhen condition never became true; correct it, or fix the application's startup"));
        }
        return Assessment.met(this);
    }
}
