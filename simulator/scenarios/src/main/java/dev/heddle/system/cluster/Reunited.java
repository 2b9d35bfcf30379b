package dev.heddle.system.cluster;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.invariants.GeneralInvariants;
import dev.heddle.system.definition.Definition;
import java.util.List;
import java.util.stream.IntStream;

/** The property that every node is up and can reach all members after the faults have ended. */
public final class Reunited {
    private Reunited() {}

    /** Returns the invariant {@code reunited}. */
    public static Invariant invariant(Definition scenario) {
        return GeneralInvariants.eventually("reunited", (Cluster cluster) -> divided(cluster, scenario));
    }

    static Violation divided(Cluster cluster, Definition scenario) {
        int[] members = IntStream.range(0, cluster.size()).filter(scenario::canBeMember).toArray();
        for (int node : members) {
            ClusterView view = ClusterView.of(cluster, node);
            if (view == null || view.reachableMembers() < members.length) {
                return violation(cluster.name(node), view, members.length);
            }
        }
        return null;
    }

    /** @param view null if the node is not running, a case with its own failure signature */
    static Violation violation(String node, ClusterView view, int members) {
        if (view == null) {
            return Violation.of("reunited", List.of(node), node + " is not running")
                    .showing(ClusterView.MEMBERS, "notRunning");
        }
        String detail = node + " can reach only " + view.reachableMembers() + " of " + members + " members";
        return Violation.of("reunited", List.of(node), detail).showing(ClusterView.MEMBERS);
    }
}
