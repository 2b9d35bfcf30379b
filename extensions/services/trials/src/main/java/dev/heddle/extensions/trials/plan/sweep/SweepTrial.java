package dev.heddle.extensions.trials.plan.sweep;

/**
 * A trial as it waits in a batch of the sweep.
 *
 * @param isRequired true if a pass needs a result at its call, so that another fault replaces it if it has none
 */
record SweepTrial(FaultTrial plan, TrialExecution.Pace pace, boolean isRequired) {
    SweepTrial at(TrialExecution.Pace other) {
        return new SweepTrial(plan, other, isRequired);
    }
}
