package dev.heddle.invariants;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Violation;

/**
 * A monitor for a property that must become true during the recovery phase of an execution. The property is checked
 * only when the recovery phase is over, because faults may delay it for as long as they last.
 */
@FunctionalInterface
public interface RecoveryPhaseMonitor extends Monitor {
    /** Returns the violation if the property does not hold yet, or null if it does. */
    Violation unmet(Cluster cluster);

    /**
     * Returns true if the property is required to hold on the current network. By default all nodes must be able to
     * reach each other, so that nothing is required of a cluster with a severed link.
     */
    default boolean isRequiredOf(Cluster cluster) {
        for (int from = 0; from < cluster.size(); from++) {
            for (int to = 0; to < cluster.size(); to++) {
                if (from != to && !cluster.connected(from, to)) {
                    return false;
                }
            }
        }
        return true;
    }

    @Override
    default Violation afterStep(Cluster cluster, int acted) {
        return null;
    }

    @Override
    default boolean awaits(Cluster cluster) {
        return isRequiredOf(cluster) && unmet(cluster) != null;
    }

    @Override
    default Violation atEnd(Cluster cluster, boolean afterRecovery) {
        return afterRecovery && isRequiredOf(cluster) ? unmet(cluster) : null;
    }
}
