package dev.heddle.akka.cluster;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that no two nodes run the same singleton or entity at the same time.
 *
 * @param prefix the beginning of the names that are compared
 */
record OneAtATime(String id, String prefix) implements Invariant {
    @Override
    public boolean builtIn() {
        return true;
    }

    @Override
    public Monitor newMonitor() {
        Map<Integer, List<String>> checked = new HashMap<>();
        return (cluster, acted) -> {
            ClusterView view = acted < 0 ? null : (ClusterView) cluster.view(acted);
            List<String> runs = view == null ? List.of() : view.runs();
            // Only a node that has started an instance can have created a duplicate.
            return runs.equals(checked.put(acted, runs)) ? null : duplicate(cluster, acted, runs);
        };
    }

    private Violation duplicate(Cluster cluster, int acted, List<String> runs) {
        for (int other = 0; other < cluster.size(); other++) {
            ClusterView second = other == acted ? null : (ClusterView) cluster.view(other);
            String shared = second == null ? null : shared(runs, second.runs());
            if (shared != null) {
                List<String> nodes = List.of(cluster.name(other), cluster.name(acted));
                return new Violation(id, nodes, "", String.join(" and ", nodes) + " both run the " + shared);
            }
        }
        return null;
    }

    private String shared(List<String> runs, List<String> others) {
        return runs.stream().filter(name -> name.startsWith(prefix) && others.contains(name)).findFirst().orElse(null);
    }
}
