package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.harness.search.ledger.Claim;
import java.util.List;
import java.util.Optional;

/**
 * Some related trials that belong into one batch.
 *
 * @param runs an estimate of the number of scripts, including those of the trials that follow from these
 * @param required the claim that a pass needs this group to decide
 */
record TrialGroup(int runs, List<ListTrial> trials, Optional<Claim> required) {
    TrialGroup(int runs, ListTrial trial) {
        this(runs, List.of(trial), Optional.empty());
    }

    TrialGroup requiring(Claim claim) {
        return new TrialGroup(runs, trials, Optional.of(claim));
    }
}
