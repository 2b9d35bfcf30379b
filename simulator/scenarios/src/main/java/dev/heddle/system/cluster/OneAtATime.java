package dev.heddle.system.cluster;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The invariant that no two nodes in a data center run the same singleton or entity at the same time. */
public record OneAtATime(String id, UniqueActor.Kind kind) implements Invariant {
    /** The invariants for singletons and for entities. */
    public static final List<Invariant> ALL = List.of(
            new OneAtATime("one-singleton", UniqueActor.Kind.SINGLETON),
            new OneAtATime("one-entity", UniqueActor.Kind.ENTITY));

    @Override
    public boolean builtIn() {
        return true;
    }

    @Override
    public String needs() {
        return "";
    }

    @Override
    public Monitor newMonitor() {
        return new Monitor() {
            private final Map<Integer, List<UniqueActor>> checked = new HashMap<>();
            private boolean seen;

            @Override
            public Violation afterStep(Cluster cluster, int acted) {
                ClusterView view = acted < 0 ? null : ClusterView.of(cluster, acted);
                List<UniqueActor> runs = view == null ? List.of() : view.runs();
                List<UniqueActor> before = checked.put(acted, runs);
                if (view == null || runs.equals(before)) {
                    return null;
                }
                seen |= runs.stream().anyMatch(actor -> actor.kind() == kind);
                // Only a new instance is a new duplicate. An execution may have gone past the older ones.
                List<UniqueActor> started =
                        runs.stream().filter(actor -> before == null || !before.contains(actor)).toList();
                return duplicate(cluster, acted, view.dataCenter(), started);
            }

            @Override
            public boolean judged() {
                return seen;
            }
        };
    }

    private Violation duplicate(Cluster cluster, int acted, String dataCenter, List<UniqueActor> started) {
        for (int other = 0; other < cluster.size(); other++) {
            if (other == acted) {
                continue;
            }
            ClusterView second = ClusterView.of(cluster, other);
            if (second == null || !second.dataCenter().equals(dataCenter)) {
                continue;
            }
            UniqueActor shared = shared(started, second.runs());
            if (shared != null) {
                List<String> nodes = List.of(cluster.name(other), cluster.name(acted));
                return new Violation(id, nodes, "", String.join(" and ", nodes) + " are both running the " + shared)
                        .showing(shared.toString());
            }
        }
        return null;
    }

    private UniqueActor shared(List<UniqueActor> runs, List<UniqueActor> others) {
        return runs.stream().filter(actor -> actor.kind() == kind && others.contains(actor)).findFirst().orElse(null);
    }
}
