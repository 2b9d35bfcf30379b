package dev.heddle.runner.obligation;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.LedgerEntry;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The obligation that a fault was tried under the scenario's load. */
record TriedUnderLoad(Claim.UnderLoad claim) implements Obligation {
    @Override
    public ObligationType type() {
        return ObligationType.UNDER_LOAD;
    }

    @Override
    public String subject() {
        return claim.subject();
    }

    @Override
    public List<LedgerEntry> trials(Observed observed) {
        return List.of(observed.ledger().entry(claim));
    }

    @Override
    public Assessment assess(Observed observed) {
        if (observed.ledger().isDecided(claim)) {
            return Assessment.met(this);
        }
        if (observed.ledger().entry(claim).hasRun()) {
            return Assessment.refuted(this, "the trial '" + subject() + "' under load has no result, because "
                    + observed.text(Remark.Topic.OBSTACLE, SelfCheck.RECOVERS_UNDER_LOAD.id())
                            .orElse("its fault was not possible, or it reached a limit; lower the load"));
        }
        return Assessment.missing(
                this, "the time ran out before '" + subject() + "' was tried under load; increase the time limit");
    }

    /** Returns the obligations in the order in which their trials run. */
    static List<TriedUnderLoad> allOf(Observed observed) {
        Ledger ledger = observed.ledger();
        return ledger.required(Claim.UnderLoad.class)
                .sorted(Comparator.comparing(claim -> ledger.entry(claim).requiredIn().orElseThrow()))
                .map(TriedUnderLoad::new).toList();
    }

    /** Returns the faults of all trials under load that have had a result, including the optional ones. */
    static Stream<String> decided(Observed observed) {
        return observed.ledger().claims(Claim.UnderLoad.class).filter(observed.ledger()::isDecided).map(Claim::subject);
    }
}
