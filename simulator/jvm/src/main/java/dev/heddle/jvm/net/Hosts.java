package dev.heddle.jvm.net;

import dev.heddle.harness.world.delivery.Node;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The names and addresses of one execution. A node starts with an address like {@code 10.0.0.1}, and a service host
 * with one like {@code 10.1.0.1}. After its first address change, a host is in {@code 10.101.0.0/16}, and so on.
 */
public final class Hosts {
    /** The second byte of the initial node and service addresses. */
    private static final int NODES = 0;
    private static final int SERVICES = 1;
    private static final int MOVED = 100;
    /** The broadcast addresses of any local network, of the nodes' subnet, and of the loopback interface. */
    private static final Set<String> BROADCAST = Set.of("255.255.255.255", "10.255.255.255", "127.255.255.255");

    /** @param owner the node that this host's address is tied to, or null */
    private record Host(int network, int number, Node owner) {}

    /** A host's current or former address. */
    private record Lease(Host host, int moves) {}

    private final List<Node> nodes;
    private final Map<String, Host> names = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<InetAddress, Lease> leases = new HashMap<>();

    Hosts(List<Node> nodes) {
        this.nodes = nodes;
        reset();
    }

    void reset() {
        names.clear();
        leases.clear();
        nodes.forEach(node -> address(node.name(), hostOf(node), 0));
    }

    private static Host hostOf(Node node) {
        return new Host(NODES, node.index() + 1, node);
    }

    /** Returns the current address of a node. */
    public InetAddress addressOf(Node node) {
        return address(node.name(), hostOf(node), node.host().moves());
    }

    private InetAddress address(String name, Host host, int moves) {
        byte[] bytes = moves == 0
                ? new byte[] {10, (byte) host.network, (byte) (host.number >> 8), (byte) host.number}
                : new byte[] {10, (byte) (MOVED + moves), (byte) (host.network << 7 | host.number >> 8),
                    (byte) host.number};
        try {
            InetAddress address = InetAddress.getByAddress(name, bytes);
            leases.put(address, new Lease(host, moves));
            return address;
        } catch (UnknownHostException e) {
            throw new AssertionError(e);
        }
    }

    /** Gives a node another host name, unless the name is taken. */
    public void name(Node node, String host) {
        names.putIfAbsent(host, hostOf(node));
    }

    /** Returns the address of a service's host, assigning one if it has none. The owner may be null. */
    InetAddress ofService(String host, Node owner) {
        if (resolve(host) == null) {
            names.put(host, new Host(SERVICES, names.size() + 1, owner));
        }
        return resolve(host);
    }

    /** Returns the current address of a host name, or null if no node or service has that name. */
    public InetAddress resolve(String name) {
        return resolve(name, Long.MAX_VALUE);
    }

    /** Returns the address that a host name had at a simulated time, or null. */
    InetAddress resolve(String name, long nanos) {
        Host host = nodes.stream().filter(node -> node.name().equalsIgnoreCase(name)).findFirst().map(Hosts::hostOf)
                .orElse(names.get(name));
        if (host == null) {
            return null;
        }
        int moves = host.owner == null ? 0 : host.owner.host().movesAt(nanos);
        return address(name, host, moves);
    }

    /**
     * Returns the initial address of the host that has or had the given address. Returns any other address unchanged.
     */
    InetAddress home(InetAddress address) {
        Lease lease = leases.get(address);
        return lease == null || lease.moves == 0 ? address : address(null, lease.host, 0);
    }

    /** Returns the node that owns or owned this address. */
    Optional<Node> nodeAt(InetAddress address) {
        return Optional.ofNullable(leases.get(address)).map(Lease::host).filter(host -> host.network == NODES)
                .map(Host::owner);
    }

    static boolean isBroadcast(InetAddress address) {
        return BROADCAST.contains(address.getHostAddress());
    }

    /** Returns the broadcast address of the subnet that all hosts are on. */
    public static InetAddress subnetBroadcast() {
        try {
            return InetAddress.getByAddress(new byte[] {10, -1, -1, -1});
        } catch (UnknownHostException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns true if an address is the former address of a host. */
    boolean isVacated(InetAddress address) {
        Lease lease = leases.get(address);
        return lease != null && lease.host.owner != null && lease.host.owner.host().moves() != lease.moves;
    }

    /** Returns true if an address belongs to a service, or to a node whose machine has power. */
    public boolean isUp(InetAddress address) {
        return leases.containsKey(address) && !isVacated(address)
                && nodeAt(address).filter(Segment::isOff).isEmpty();
    }
}
