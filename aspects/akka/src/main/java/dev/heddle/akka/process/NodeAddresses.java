package dev.heddle.akka.process;

import akka.actor.Address;
import dev.heddle.akka.cluster.RemotingSettings;
import dev.heddle.harness.delivery.Node;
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
 * <p>A system keeps the address that it configures. It gets another address if it configures no host, or if another
 * node has the same address, as happens if all nodes read the same file. It then takes the address of a seed node or,
 * if no seed is left for it, uses the name of its node as its host. The members of a cluster of identical nodes always
 * get their addresses in this way.
 */
final class NodeAddresses {

    private static final int PORT = 2551;
    /** The longest wait for another node to claim a seed's address, and the interval between the checks. */
    private static final long PATIENCE_MILLIS = 2_000;
    private static final long POLL_MILLIS = 250;

    private final List<Node> nodes;
    private final boolean identical;
    private final TcpNetwork tcp;
    private final Map<Address, Node> owners = new LinkedHashMap<>();
    /** The address that each node's first clustered system has configured. Only that system can become a seed. */
    private final Map<Node, Address> firstConfigured = new HashMap<>();
    private final Map<String, String> names = new HashMap<>();
    private final Map<Address, List<Runnable>> awaited = new HashMap<>();

    /** @param identical true if all nodes run the same code with the same settings */
    NodeAddresses(List<Node> nodes, boolean identical, TcpNetwork tcp) {
        this.nodes = nodes;
        this.identical = identical;
        this.tcp = tcp;
    }

    /** Returns the address of an actor system that is starting. May wait for another node. */
    Address claim(Node node, String systemName, RemotingSettings settings) {
        Address configured = settings.address(systemName);
        boolean isFirst = !settings.isClustered()
                || firstConfigured.computeIfAbsent(node, any -> configured).equals(configured);
        List<Address> seeds = isFirst ? settings.seedNodes() : List.of();
        if (identical && isFirst && (nodes.size() > 1 || !seeds.isEmpty()) && settings.isClustered()) {
            nodes.forEach(one -> assign(one, substitute(one, seeds, withPort(configured, PORT))));
            return substitute(node, seeds, withPort(configured, PORT));
        }
        Address wanted = configured.port().get().equals(0) ? withPort(configured, tcp.freePort()) : configured;
        int seed = seeds.indexOf(wanted);
        if (seed >= 0 && seed < nodes.size() && seed != node.index()) {
            awaitClaimOf(nodes.get(seed));
        }
        boolean usable = !wanted.host().get().isEmpty() && owners.getOrDefault(wanted, node) == node;
        Address address = usable ? wanted : substitute(node, seeds, wanted);
        assign(node, address);
        return address;
    }

    /** Returns the address at which an actor system listens. Fills in the host and the port if they are left open. */
    Address bind(Node node, Address configured) {
        String host = configured.host().get().isEmpty() ? "127.0.0.1" : configured.host().get();
        int port = (Integer) configured.port().get();
        Address address =
                new Address(configured.protocol(), configured.system(), host, port == 0 ? tcp.freePort() : port);
        assign(node, address);
        return address;
    }

    private void awaitClaimOf(Node other) {
        for (long waited = 0; waited < PATIENCE_MILLIS && !owners.containsValue(other); waited += POLL_MILLIS) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
        }
    }

    private static Address withPort(Address address, int port) {
        return new Address(address.protocol(), address.system(), address.host().get(), port);
    }

    /**
     * Returns the seed whose host is the node's name, or else the seed with the node's index, or else an address whose
     * host is the node's name.
     */
    private Address substitute(Node node, List<Address> seeds, Address configured) {
        Stream<Address> named = seeds.stream().filter(seed -> seed.host().get().equals(node.name()));
        Stream<Address> numbered = seeds.stream().skip(node.index()).limit(1)
                .filter(seed -> nodes.stream().noneMatch(other -> other.name().equals(seed.host().get())));
        return Stream.concat(named, numbered).filter(seed -> owners.getOrDefault(seed, node) == node).findFirst()
                .orElse(new Address(configured.protocol(), configured.system(), node.name(),
                        (Integer) configured.port().get()));
    }

    private void assign(Node node, Address address) {
        if (owners.putIfAbsent(address, node) == null) {
            names.put(address.toString(), node.name());
            tcp.name(node, address.host().get());
            awaited.getOrDefault(address, List.of()).forEach(Runnable::run);
            awaited.remove(address);
        }
    }

    /** Runs code when a node first takes an address. */
    void whenClaimed(Address address, Runnable code) {
        awaited.computeIfAbsent(address, unknown -> new ArrayList<>()).add(code);
    }

    /** Returns the node at an address, or null. */
    Node at(Address address) {
        return owners.get(address);
    }

    /** Returns true if a node's remoting uses a port. */
    boolean isRemoting(Node node, int port) {
        return owners.keySet().stream().anyMatch(address -> at(address) == node && address.port().get().equals(port));
    }

    /** Returns the name of the node at an address such as {@code akka://cluster@n1:2551}, or the address itself. */
    String nameAt(String uri) {
        return names.getOrDefault(uri, uri);
    }
}
