package dev.heddle.akka.process;

import akka.actor.ActorSystemImpl;
import akka.actor.Address;
import akka.actor.CoordinatedShutdown;
import dev.heddle.akka.cluster.MemberList;
import dev.heddle.harness.world.Node;
import dev.heddle.harness.world.World;
import dev.heddle.jvm.EnvironmentTimer;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The environment of a cluster's nodes, like Kubernetes with Akka's Cluster Bootstrap: restarts nodes whose process has
 * ended, and lets nodes find each other.
 */
final class Orchestrator {
    private static final long RESTART_SECONDS = 5;
    private static final long DISCOVERY_SECONDS = 1;
    /** The time after which a node that could not join looks for others again. */
    private static final long JOIN_SECONDS = 30;

    private final World world;
    /** The running process of each node, or null. */
    private final List<NodeHost> nodes;

    Orchestrator(World world, List<NodeHost> nodes) {
        this.world = world;
        this.nodes = nodes;
    }

    /** Asks a node to leave the cluster and to end, as the signal {@code SIGTERM} does. */
    void shutDown(NodeHost node) {
        later(node.machine.node, "SIGTERM", 0, () -> {
            node.isSignaled = true;
            if (node.systems.running().isEmpty()) {
                restart(node.machine.node);
            }
            for (ActorSystemImpl system : node.systems.running()) {
                run(node, () -> CoordinatedShutdown.get(system).run(CoordinatedShutdown.jvmExitReason()));
            }
        });
    }

    private static void run(NodeHost node, Runnable code) {
        node.process.run(node.machine.node.endpoint(), code);
    }

    /** Restarts a node after {@link #RESTART_SECONDS}. */
    void restart(Node node) {
        restart(node, RESTART_SECONDS);
    }

    /** Crashes a node in the next step, and starts it again. */
    void restartAtOnce(Node node) {
        restart(node, 0);
    }

    private void restart(Node node, long seconds) {
        later(node, "restart", seconds, () -> {
            world.crash(node);
            world.start(node);
        });
    }

    /**
     * Joins a node to the cluster through the members that it can reach. If there are no members, the first node forms
     * a new cluster, provided that it reaches all other nodes.
     */
    void discover(NodeHost node) {
        discover(node, DISCOVERY_SECONDS);
    }

    private void discover(NodeHost node, long seconds) {
        later(node.machine.node, "discovery", seconds, () -> {
            if (node.members().isEmpty()) {
                List<NodeHost> reached =
                        nodes.stream().filter(other -> other != null && reaches(node, other)).toList();
                List<Address> members = reached.stream()
                        .filter(other -> isInSameCluster(node, other) && !other.members().isEmpty())
                        .map(Orchestrator::address).toList();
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
                other -> other == null || other.system() == null && other.isStarting() || isInSameCluster(node, other));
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
        return other != node && world.connected(from, to) && world.connected(to, from);
    }

    private void later(Node node, String what, long seconds, Runnable action) {
        long due = world.nowNanos() + TimeUnit.SECONDS.toNanos(seconds);
        world.port().arm(new EnvironmentTimer(node, what, due, action));
    }
}
