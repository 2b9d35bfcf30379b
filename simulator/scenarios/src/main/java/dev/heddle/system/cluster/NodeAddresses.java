package dev.heddle.system.cluster;

import dev.heddle.harness.world.delivery.Node;
import dev.heddle.jvm.net.TcpNetwork;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * The addresses of the actor systems in one execution.
 *
 * <p>A system keeps the address that it configures. It gets a different address if it configures no host, or if another
 * node has the same address, as happens if all nodes read the same file. It then takes the address of a seed node or,
 * if no seed is left for it, uses the name of its node as its host. The members of a cluster of identical nodes get
 * their addresses in this way too, unless they have seed nodes and configure their own host name and a port.
 */
public final class NodeAddresses {

    private static final int PORT = 2551;
    /** The maximum time to wait for another node to claim a seed's address. */
    private static final long PATIENCE_MILLIS = 2_000;
    private static final long POLL_MILLIS = 250;

    private final List<Node> nodes;
    private final boolean identical;
    private final TcpNetwork tcp;
    private final Map<SystemAddress, Node> owners = new LinkedHashMap<>();
    /** The address that each node's first clustered system configured. Only that system can become a seed. */
    private final Map<Node, SystemAddress> firstConfigured = new HashMap<>();
    private final Map<String, String> names = new HashMap<>();
    private final Map<SystemAddress, List<Runnable>> awaited = new HashMap<>();

    /**
     * @param nodes the nodes that can become seeds
     * @param identical true if these nodes run the same code with the same settings
     */
    public NodeAddresses(List<Node> nodes, boolean identical, TcpNetwork tcp) {
        this.nodes = nodes;
        this.identical = identical;
        this.tcp = tcp;
    }

    /**
     * Returns the address of an actor system that is starting. May wait for another node.
     *
     * @param clustered false if the system has only remoting
     */
    public SystemAddress claim(Node node, SystemAddress configured, List<SystemAddress> seedNodes, boolean clustered) {
        boolean isMember = nodes.contains(node);
        if (isMember && clustered) {
            firstConfigured.putIfAbsent(node, configured);
        }
        boolean canBeSeed = isMember && (!clustered || firstConfigured.get(node).equals(configured));
        List<SystemAddress> seeds = canBeSeed ? seedNodes : List.of();
        boolean expectsPeers = nodes.size() > 1 || !seeds.isEmpty();
        if (identical && clustered && canBeSeed && expectsPeers) {
            nodes.forEach(member -> assign(member, substitute(member, seeds, configured.withPort(PORT))));
            // Keep an explicit host and port, so that a port that differs from the seed's is exposed.
            boolean isDeliberate = !seeds.isEmpty() && configured.host().equals(node.name()) && configured.port() != 0;
            return isDeliberate ? bind(node, configured) : substitute(node, seeds, configured.withPort(PORT));
        }
        SystemAddress wanted = configured.port() == 0 ? configured.withPort(tcp.freePort()) : configured;
        int seed = seeds.indexOf(wanted);
        boolean isSeedOfOtherNode = seed >= 0 && seed < nodes.size() && seed != nodes.indexOf(node);
        if (isSeedOfOtherNode) {
            awaitClaimOf(nodes.get(seed));
        }
        boolean usable = !wanted.host().isEmpty() && owners.getOrDefault(wanted, node) == node;
        SystemAddress address = usable ? wanted : substitute(node, seeds, wanted);
        assign(node, address);
        return address;
    }

    /** Returns the address at which an actor system listens. Fills in the host and the port if they are unspecified. */
    public SystemAddress bind(Node node, SystemAddress configured) {
        String host = configured.host().isEmpty() ? "127.0.0.1" : configured.host();
        SystemAddress address =
                configured.withHost(host).withPort(configured.port() == 0 ? tcp.freePort() : configured.port());
        assign(node, address);
        return address;
    }

    private void awaitClaimOf(Node other) {
        for (long waited = 0; waited < PATIENCE_MILLIS && !owners.containsValue(other); waited += POLL_MILLIS) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
        }
    }

    /**
     * Returns the seed whose host is the node's name, or else the seed with the node's index, or else an address whose
     * host is the node's name.
     */
    private SystemAddress substitute(Node node, List<SystemAddress> seeds, SystemAddress configured) {
        Stream<SystemAddress> named = seeds.stream().filter(seed -> seed.host().equals(node.name()));
        Stream<SystemAddress> numbered = seeds.stream().skip(Math.max(0, nodes.indexOf(node))).limit(1)
                .filter(seed -> nodes.stream().noneMatch(other -> other.name().equals(seed.host())));
        return Stream.concat(named, numbered).filter(seed -> owners.getOrDefault(seed, node) == node).findFirst()
                .orElse(configured.withHost(node.name()));
    }

    private void assign(Node node, SystemAddress address) {
        if (owners.putIfAbsent(address, node) == null) {
            names.put(address.toString(), node.name());
            tcp.hosts().name(node, address.host());
            awaited.getOrDefault(address, List.of()).forEach(Runnable::run);
            awaited.remove(address);
        }
    }

    /** Runs code when a node first claims an address. */
    public void whenClaimed(SystemAddress address, Runnable code) {
        awaited.computeIfAbsent(address, unknown -> new ArrayList<>()).add(code);
    }

    /** Returns the node at an address, or null. */
    public Node at(SystemAddress address) {
        return owners.get(address);
    }

    /** Returns true if a node's remoting uses a port. */
    public boolean isRemoting(Node node, int port) {
        return owners.keySet().stream().anyMatch(address -> at(address) == node && address.port() == port);
    }

    /** Returns the name of the node at an address such as {@code akka://cluster@n1:2551}, or the address itself. */
    public String nameAt(String uri) {
        return names.getOrDefault(uri, uri);
    }
}
