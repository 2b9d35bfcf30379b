package dev.heddle.runner.obligation;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.SelfCheck;
import java.util.List;

/** The obligation that {@code recovers-under-load} can have a verdict, if the scenario asks for that property. */
record RecoveryJudged() implements Obligation {
    @Override
    public ObligationType type() {
        return ObligationType.DECIDED;
    }

    @Override
    public String subject() {
        return SelfCheck.RECOVERS_UNDER_LOAD.id();
    }

    @Override
    public Assessment assess(Observed observed) {
        if (observed.has(new Remark(Remark.Topic.CHECKED, subject()))) {
            return Assessment.met(this);
        }
        List<TriedUnderLoad> trials = TriedUnderLoad.allOf(observed);
        if (trials.isEmpty()) {
            return Assessment.refuted(this, subject() + " was never checked, because it needs a fault that lasts;"
                    + " tolerate CRASH, or SLOW_SERVICE with a service that the requests call");
        }
        if (TriedUnderLoad.decided(observed).findAny().isEmpty()) {
            return Assessment.missing(this, subject() + " was never checked, because no trial under load has ended;"
                    + " increase the time limit");
        }
        return Assessment.refuted(this, subject() + " was never checked, because it needs requests that get a reply");
    }
}
