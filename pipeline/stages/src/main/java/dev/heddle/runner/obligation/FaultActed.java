package dev.heddle.runner.obligation;

import dev.heddle.harness.invariant.Remark;
import java.util.List;

/** The obligation that at least one of the enabled faults took effect. */
record FaultActed(List<String> faults) implements Obligation {
    @Override
    public ObligationType type() {
        return ObligationType.FAULT_ACTED;
    }

    @Override
    public Assessment assess(Observed observed) {
        if (observed.texts(Remark.Topic.FAULT).stream().anyMatch(faults::contains)) {
            return Assessment.met(this);
        }
        return Assessment.missing(this, "no fault took effect (enabled: " + String.join(", ", faults) + "); tolerate"
                + " a fault that can hit this system or, if these can, search longer");
    }
}
