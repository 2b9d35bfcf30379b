package dev.heddle.system.cluster;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.world.Stability;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.jvm.net.TcpNetwork;
import dev.heddle.system.defect.ClusterEvent;
import dev.heddle.system.defect.ClusterHistory;
import dev.heddle.system.definition.Definition;
import dev.heddle.system.journal.Database;
import dev.heddle.system.journal.StoredObject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The addresses, the database and the discovery service that the actor systems of all processes share in one execution.
 */
public final class ClusterEnvironment {
    private final Definition scenario;
    private final Database database = new Database();
    /** The durable distributed data, by node and store, and then by key. */
    private final Map<String, Map<String, StoredObject>> durableData = new HashMap<>();
    /** The running process of each node, or null. */
    private final ActorProcess[] processes;
    private final List<Node> members;
    private final NodeAddresses addresses;
    private final Discovery discovery;
    private final ClusterHistory history;
    private final StabilityWatch stability = new StabilityWatch(database);

    public ClusterEnvironment(Definition scenario, World world, TcpNetwork tcp) {
        this.scenario = scenario;
        processes = new ActorProcess[world.size()];
        members = world.nodes().stream().filter(node -> scenario.canBeMember(node.index())).toList();
        addresses = new NodeAddresses(members, scenario.spec.identicalNodes, tcp);
        discovery = new Discovery(world.port(), world.cluster(), members, node -> processes[node.index()]);
        history = new ClusterHistory(world::nowNanos);
    }

    public void started(ActorProcess process) {
        processes[process.node().index()] = process;
    }

    public void ended(ActorProcess process) {
        processes[process.node().index()] = null;
    }

    public ClusterHistory history() {
        return history;
    }

    public Database database() {
        return database;
    }

    /** Returns the entries in a node's durable distributed data store. They survive crashes. */
    public Map<String, StoredObject> durableData(Node node, String store) {
        return durableData.computeIfAbsent(node.name() + " " + store, name -> new TreeMap<>());
    }

    public NodeAddresses addresses() {
        return addresses;
    }

    /** Returns the network endpoint of a node's running process, or null. */
    public ProcessWire wire(Node node) {
        return processes[node.index()] == null ? null : processes[node.index()].wire();
    }

    /** Returns true for a node of the application, and false for a server. */
    public boolean isMember(Node node) {
        return members.contains(node);
    }

    /** Lets a {@linkplain #isMember member} without seed nodes look for its cluster. */
    public void discover(ActorProcess process) {
        history.add(new ClusterEvent.SeeksCluster());
        discovery.discover(process);
    }

    /** Returns the cluster's stability since the last call. */
    public Stability stability(Cluster cluster) {
        Map<String, ClusterView> views = new TreeMap<>();
        boolean starting = false;
        for (Node member : members) {
            ClusterView view = ClusterView.of(cluster, member.index());
            if (view != null) {
                views.put(member.name(), view);
            } else {
                starting |= member.up();
            }
        }
        return stability.next(views, starting, cluster.nowNanos());
    }

    /** Returns the oldest members, as the node that reaches the most others knows them. */
    public List<String> leaders(Cluster cluster) {
        return members.stream().map(member -> ClusterView.of(cluster, member.index())).filter(Objects::nonNull)
                .max(Comparator.comparingLong(ClusterView::reachableMembers)).map(ClusterView::oldestMembers)
                .orElse(List.of());
    }

    public Definition scenario() {
        return scenario;
    }
}
