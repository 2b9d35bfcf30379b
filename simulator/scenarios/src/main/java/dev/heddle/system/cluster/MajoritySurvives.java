package dev.heddle.system.cluster;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.system.definition.Definition;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The invariant that the split-brain resolver never removes a node from a healthy majority, as {@code keep-majority}
 * promises.
 *
 * <p>A majority is healthy if none of its nodes has failed, been slow or been removed before, all links between them
 * have always worked, and every other node was always reachable from all of them or from none. The resolver may remove
 * nodes that only some others can reach. It may also remove all nodes because the cluster is unstable
 * ({@code down-all-when-unstable}).
 */
public record MajoritySurvives(String id, Definition scenario) implements Invariant {
    /** The resolver's decision to remove all nodes of an unstable cluster. */
    private static final String UNSTABLE = "DownAll";

    @Override
    public Monitor newMonitor() {
        return new MajorityMonitor();
    }

    private static final class NodeHistory {
        boolean started;
        boolean failed;
        DowningDecision downing;
    }

    private final class MajorityMonitor implements Monitor {
        private NodeHistory[] nodes = {};
        /**
         * True for two nodes that were ever cut off from each other, or differed in whether they could reach a third
         * node.
         */
        private boolean[][] apart;

        @Override
        public Violation afterStep(Cluster cluster, int acted) {
            if (nodes.length == 0) {
                nodes = IntStream.range(0, cluster.size()).mapToObj(i -> new NodeHistory()).toArray(NodeHistory[]::new);
                apart = new boolean[nodes.length][nodes.length];
            }
            ClusterView view = acted < 0 ? null : ClusterView.of(cluster, acted);
            DowningDecision downing = view == null ? null : view.downing();
            Violation violation = null;
            if (downing != null && downing != nodes[acted].downing) {
                nodes[acted].downing = downing;
                violation = downing.decision().equals(UNSTABLE) ? null : judge(cluster, acted, downing);
                markRemovedAsFailed(cluster, acted, downing);
            }
            observe(cluster, acted);
            return violation;
        }

        /** Forgets the earlier faults, unless the cluster has not recovered from them. */
        @Override
        public void nextRound(Cluster cluster) {
            if (Reunited.divided(cluster, scenario) == null) {
                apart = new boolean[nodes.length][nodes.length];
                Stream.of(nodes).forEach(node -> node.failed = false);
            }
        }

        /**
         * A removed node can decide again while it shuts down. By then it has forgotten other members, and would seem
         * to be a majority. Nodes beyond a cut link may never learn of the decision, so they stay healthy.
         */
        private void markRemovedAsFailed(Cluster cluster, int by, DowningDecision downing) {
            for (int node = 0; node < nodes.length; node++) {
                if (!apart[by][node] && downing.removed().contains(cluster.name(node))) {
                    nodes[node].failed = true;
                }
            }
        }

        private void observe(Cluster cluster, int acted) {
            for (int node = 0; node < nodes.length; node++) {
                if ((acted < 0 || acted == node) && scenario.canBeMember(node)) {
                    ClusterView view = ClusterView.of(cluster, node);
                    boolean hasCrashed = view == null && nodes[node].started;
                    boolean isImpaired = view != null && view.isImpaired();
                    nodes[node].failed |= hasCrashed || isImpaired;
                    nodes[node].started |= view != null;
                }
                // This only saves time: no link is cut before the first fault.
                if (!cluster.faultFree()) {
                    observeLinks(cluster, node);
                }
            }
        }

        private void observeLinks(Cluster cluster, int a) {
            for (int b = 0; b < nodes.length; b++) {
                if (isCut(cluster, a, b)) {
                    apart[a][b] = true;
                    apart[b][a] = true;
                    for (int c = 0; c < nodes.length; c++) {
                        boolean reached = c != a && !isCut(cluster, a, c);
                        apart[b][c] |= reached;
                        apart[c][b] |= reached;
                    }
                }
            }
        }

        private boolean isCut(Cluster cluster, int a, int b) {
            return a != b && scenario.canBeMember(a) && scenario.canBeMember(b)
                    && !(cluster.connected(a, b) && cluster.connected(b, a));
        }

        /** Checks a downing decision against the faults so far. */
        private Violation judge(Cluster cluster, int by, DowningDecision downing) {
            List<Integer> group = IntStream.range(0, nodes.length)
                    .filter(node -> !nodes[node].failed && !apart[by][node])
                    .filter(node -> downing.members().contains(cluster.name(node)))
                    .boxed().toList();
            boolean healthy = group.stream().noneMatch(a -> group.stream().anyMatch(b -> apart[a][b]));
            List<String> removed = group.stream().map(cluster::name).filter(downing.removed()::contains).toList();
            // A node that was cut off counts even after its removal. Otherwise, a minority that has removed the other
            // side would be the majority of the remaining members.
            IntPredicate wasCutOff = node -> nodes[node].started && apart[by][node];
            long clusterSize = IntStream.range(0, nodes.length)
                    .filter(node -> wasCutOff.test(node) || downing.members().contains(cluster.name(node))).count();
            boolean isMajority = group.size() * 2L > clusterSize;
            if (removed.isEmpty() || !healthy || !isMajority) {
                return null;
            }
            return Violation.of(id, removed, cluster.name(by) + " removes " + String.join(", ", removed) + " ("
                    + downing.decision() + ") from a healthy majority: " + group.size() + " of " + clusterSize
                    + " nodes were always connected").identifiedBy(List.of(downing.decision()));
        }
    }
}
