package dev.heddle.akka.process;

import akka.actor.Address;
import akka.actor.CoordinatedShutdown;
import akka.cluster.Cluster;
import dev.heddle.akka.timer.EnvironmentTimer;
import dev.heddle.harness.world.Node;
import dev.heddle.harness.world.World;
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
            if (node.system() == null) {
                restart(node.machine.node);
            } else {
                run(node, () -> CoordinatedShutdown.get(node.system()).run(CoordinatedShutdown.jvmExitReason()));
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
            if (!node.isMember()) {
                List<NodeHost> reached =
                        nodes.stream().filter(other -> other != null && reaches(node, other)).toList();
                List<Address> members = reached.stream().filter(NodeHost::isMember)
                        .map(member -> member.wire.address()).toList();
                if (!members.isEmpty()) {
                    run(node, () -> Cluster.get(node.system()).joinSeedNodes(members));
                    discover(node, JOIN_SECONDS);
                    return;
                } else if (node == nodes.get(0) && reached.size() == deployed() - 1) {
                    run(node, () -> Cluster.get(node.system()).join(node.wire.address()));
                }
                discover(node);
            }
        });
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
