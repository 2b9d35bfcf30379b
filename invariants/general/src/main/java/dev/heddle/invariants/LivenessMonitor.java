package dev.heddle.invariants;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Violation;

/** A monitor that records whether its property was checked in a recovery phase. */
public abstract class LivenessMonitor implements RecoveryPhaseMonitor {
    /** The precondition of every invariant that is checked in a recovery phase, for {@link Invariant#needs}. */
    public static final String RECOVERY_PHASE = "an execution with a complete recovery phase (Scenario.recoversWithin)";

    private boolean judged;

    @Override
    public final Violation atEnd(Cluster cluster, boolean afterRecovery) {
        judged = afterRecovery && isRequiredOf(cluster);
        return judged ? unmet(cluster) : null;
    }

    @Override
    public boolean judged() {
        return judged;
    }
}
