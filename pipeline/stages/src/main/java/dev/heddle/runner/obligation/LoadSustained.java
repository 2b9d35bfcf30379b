package dev.heddle.runner.obligation;

import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.LedgerEntry;

/** The obligation that the system keeps up with its load without faults. Otherwise no fault can be blamed. */
record LoadSustained() implements Obligation {
    @Override
    public ObligationType type() {
        return ObligationType.SUSTAINED;
    }

    @Override
    public Assessment assess(Observed observed) {
        LedgerEntry survey = observed.ledger().entry(new Claim.LoadWithoutFaults());
        if (survey.obstacle().isPresent()) {
            return Assessment.refuted(this, survey.obstacle().get());
        }
        if (!survey.hasRun()) {
            return Assessment.missing(this,
                    "the time ran out before the load had run without faults; increase the time limit");
        }
        return Assessment.met(this);
    }
}
