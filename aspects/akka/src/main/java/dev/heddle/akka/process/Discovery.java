package dev.heddle.akka.process;

import akka.actor.Address;
import dev.heddle.akka.cluster.MemberList;
import dev.heddle.harness.world.World;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Lets the nodes of a cluster without seed nodes find each other, as Akka's Cluster Bootstrap does. */
final class Discovery {
    private static final long DISCOVERY_SECONDS = 1;
    /** The time after which a node that could not join looks for others again. */
    private static final long JOIN_SECONDS = 30;

    private final World world;
    /** The running process of each node, or null. */
    private final List<NodeHost> nodes;

    Discovery(World world, List<NodeHost> nodes) {
        this.world = world;
        this.nodes = nodes;
    }

    private static void run(NodeHost node, Runnable code) {
        node.process.run(node.machine.node.endpoint(), code);
    }

    /**
     * Joins a node to the cluster through the members that it can reach. If there are no members, the first node forms
     * a new cluster, provided that it reaches all other nodes.
     */
    void discover(NodeHost node) {
        discover(node, DISCOVERY_SECONDS);
    }

    private void discover(NodeHost node, long seconds) {
        node.host.later("discovery", TimeUnit.SECONDS.toNanos(seconds), () -> {
            if (node.members().isEmpty()) {
                List<NodeHost> reached =
                        nodes.stream().filter(other -> other != null && reaches(node, other)).toList();
                List<Address> members = reached.stream()
                        .filter(other -> isInSameCluster(node, other) && !other.members().isEmpty())
                        .map(Discovery::address).toList();
                if (!members.isEmpty()) {
                    run(node, () -> MemberList.join(node.systems.clustered(), members));
                    discover(node, JOIN_SECONDS);
                    return;
                } else if (reached.size() == deployed() - 1 && isFirst(node)) {
                    run(node, () -> MemberList.join(node.systems.clustered(), List.of(address(node))));
                }
                discover(node);
            }
        });
    }

    /**
     * Returns true if no node with a lower index is in the same cluster. A node that is down, or has not created an
     * actor system yet, counts as being in it.
     */
    private boolean isFirst(NodeHost node) {
        return nodes.subList(0, node.machine.node.index()).stream().noneMatch(
                other -> other == null || other.system() == null && other.host.isStarting()
                        || isInSameCluster(node, other));
    }

    private static boolean isInSameCluster(NodeHost node, NodeHost other) {
        return other.systems.clustered() != null && address(node).system().equals(address(other).system());
    }

    private static Address address(NodeHost node) {
        return node.systems.clustered().provider().getDefaultAddress();
    }

    /** Returns the number of nodes that are not reserved. */
    private long deployed() {
        return world.nodes().stream().filter(node -> !node.reserved()).count();
    }

    private boolean reaches(NodeHost node, NodeHost other) {
        int from = node.machine.node.index();
        int to = other.machine.node.index();
        return other != node && world.cluster().connected(from, to) && world.cluster().connected(to, from);
    }
}
