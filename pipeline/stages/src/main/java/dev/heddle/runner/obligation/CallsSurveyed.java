package dev.heddle.runner.obligation;

import dev.heddle.harness.search.ledger.Claim;
import java.util.List;
import java.util.Optional;

/**
 * The obligation that the sweep listed the calls. Without that list, no {@link CallSwept} would be missed.
 *
 * @param hasSweep false if the settings leave the sweep nothing to do
 */
record CallsSurveyed(List<String> commands, boolean hasSweep) implements Obligation {
    @Override
    public ObligationType type() {
        return ObligationType.SWEPT;
    }

    @Override
    public Assessment assess(Observed observed) {
        if (hasSweep && !observed.ledger().isDecided(new Claim.CallsListed())) {
            return Assessment.missing(this, "the time ran out before the sweep had listed the calls that requests"
                    + " cause; increase the time limit");
        }
        // The calls of sessions are left out, because a session may make some only after a fault.
        Optional<String> unsurveyed = observed.unsurveyedRequests().filter(commands::contains).findFirst();
        if (unsurveyed.isPresent()) {
            return Assessment.refuted(this, "the sweep does not know the calls of '" + unsurveyed.get() + "', which"
                    + " succeeded only in random executions; make it succeed more often, for example with fewer ids");
        }
        return Assessment.met(this);
    }
}
