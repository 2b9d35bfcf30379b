package dev.heddle.system.cluster;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.EnvironmentTimer;
import dev.heddle.harness.world.delivery.Node;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A service that lets cluster nodes find each other without seed nodes, like Akka's Cluster Bootstrap. */
final class Discovery {
    private static final long DISCOVERY_SECONDS = 1;
    /** The time after which a node that could not join looks for others again. */
    private static final long JOIN_SECONDS = 30;

    private final Port port;
    private final Cluster cluster;
    private final List<Node> nodes;
    private final Function<Node, ActorProcess> processes;

    /**
     * @param nodes the nodes that can be members
     * @param processes returns the running process of a node, or null
     */
    Discovery(Port port, Cluster cluster, List<Node> nodes, Function<Node, ActorProcess> processes) {
        this.port = port;
        this.cluster = cluster;
        this.nodes = nodes;
        this.processes = processes;
    }

    /**
     * Joins a node to the cluster through the members that it can reach. If there are no members, the first node forms
     * a new cluster, provided that it can reach all other nodes.
     */
    void discover(ActorProcess node) {
        discover(node, DISCOVERY_SECONDS);
    }

    private void discover(ActorProcess node, long seconds) {
        long dueNanos = cluster.nowNanos() + TimeUnit.SECONDS.toNanos(seconds);
        port.arm(new EnvironmentTimer(node.node(), "discovery", dueNanos, () -> lookForCluster(node)));
    }

    private void lookForCluster(ActorProcess node) {
        if (!node.members().isEmpty()) {
            return;
        }
        List<ActorProcess> reached =
                nodes.stream().map(processes).filter(other -> other != null && reaches(node, other)).toList();
        List<SystemAddress> members = reached.stream()
                .filter(other -> isInSameCluster(node, other) && !other.members().isEmpty())
                .map(ActorProcess::clusterAddress).toList();
        if (!members.isEmpty()) {
            node.join(members);
            discover(node, JOIN_SECONDS);
            return;
        }
        boolean reachesAllOthers = reached.size() == deployed() - 1;
        if (reachesAllOthers && isFirst(node)) {
            node.join(List.of(node.clusterAddress()));
        }
        discover(node);
    }

    /**
     * Returns true if no node with a lower index is in the same cluster. A node that is down, or has not created an
     * actor system yet, counts as being in it.
     */
    private boolean isFirst(ActorProcess node) {
        return nodes.stream().takeWhile(other -> other != node.node()).map(processes)
                .noneMatch(other -> other == null || other.awaitsSystem() || isInSameCluster(node, other));
    }

    private static boolean isInSameCluster(ActorProcess node, ActorProcess other) {
        return other.clusterAddress() != null && node.clusterAddress().system().equals(other.clusterAddress().system());
    }

    /** Returns the number of nodes that are not reserved. */
    private long deployed() {
        return nodes.stream().filter(node -> !node.reserved()).count();
    }

    private boolean reaches(ActorProcess node, ActorProcess other) {
        int from = node.node().index();
        int to = other.node().index();
        return other != node && cluster.connected(from, to) && cluster.connected(to, from);
    }
}
