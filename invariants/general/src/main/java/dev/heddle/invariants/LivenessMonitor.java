package dev.heddle.invariants;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Violation;

/** A monitor that records whether its property was checked at a fair end. */
public abstract class LivenessMonitor implements FairEndMonitor {
    /** The condition of every invariant that is checked at a fair end, for {@link Invariant#needs}. */
    public static final String FAIR_END = "an execution with a complete fair end (Scenario.settles)";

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
