package dev.heddle.runner.obligation;

import dev.heddle.harness.search.ledger.Claim;

/** The obligation that the outcome shows an effect of a listed write. Otherwise no comparison can see it go wrong. */
record WriteVisible(Claim.EffectVisible claim) implements Obligation {

    @Override
    public ObligationType type() {
        return ObligationType.VISIBLE;
    }

    @Override
    public String subject() {
        return claim.subject();
    }

    @Override
    public Assessment assess(Observed observed) {
        return observed.ledger().entry(claim).obstacle()
                .map(reason -> Assessment.refuted(this, "no comparison can see the effect of " + subject() + ", which "
                        + reason + "; add a request whose reply shows it"))
                .orElseGet(() -> Assessment.met(this));
    }
}
