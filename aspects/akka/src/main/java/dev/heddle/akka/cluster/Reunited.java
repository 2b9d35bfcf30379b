package dev.heddle.akka.cluster;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.invariants.GeneralInvariants;
import java.util.List;

/** The property that every node is up and reaches all members after the faults have ended. */
public final class Reunited {
    private Reunited() {}

    /** Returns the invariant {@code reunited}. */
    public static Invariant invariant() {
        return GeneralInvariants.eventually("reunited", Reunited::divided);
    }

    static Violation divided(Cluster cluster) {
        for (int node = 0; node < cluster.size(); node++) {
            ClusterView view = (ClusterView) cluster.view(node);
            if (view == null || view.reachableMembers() < cluster.size()) {
                String name = cluster.name(node);
                return Violation.of("reunited", List.of(name), view == null
                        ? name + " is not running"
                        : name + " reaches " + view.reachableMembers() + " of " + cluster.size() + " members");
            }
        }
        return null;
    }
}
