package dev.heddle.system.cluster;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.invariants.GeneralInvariants;
import dev.heddle.system.definition.Definition;
import java.util.List;
import java.util.stream.IntStream;

/** The property that every node is up and reaches all members after the faults have ended. */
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
                String name = cluster.name(node);
                return Violation.of("reunited", List.of(name), view == null
                        ? name + " is not running"
                        : name + " reaches " + view.reachableMembers() + " of " + members.length + " members")
                        .showing(ClusterView.MEMBERS);
            }
        }
        return null;
    }
}
