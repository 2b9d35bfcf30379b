package dev.heddle.invariants;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Violation;

/** A monitor that records whether its property was checked at a fair end. */
abstract class LivenessMonitor implements FairEndMonitor {
    private boolean judged;

    @Override
    public final Violation atEnd(Cluster cluster, boolean fair) {
        judged = fair && isOwedBy(cluster);
        return judged ? unmet(cluster) : null;
    }

    @Override
    public boolean judged() {
        return judged;
    }
}
