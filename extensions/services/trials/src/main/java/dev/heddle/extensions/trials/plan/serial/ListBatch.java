package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.harness.search.trial.TrialContext;

/** The objects that the trials in one batch of comparisons share. */
record ListBatch(ComparisonPlanner planner, ListContext context, ResetTrust trust, Confirmations confirmations) {
    static ListBatch of(ComparisonPlanner planner, TrialContext trials) {
        ListContext context = new ListContext(trials);
        ResetTrust trust = new ResetTrust(planner.survey);
        return new ListBatch(planner, context, trust, new Confirmations(context, trust, planner.confirmedKinds()));
    }
}
