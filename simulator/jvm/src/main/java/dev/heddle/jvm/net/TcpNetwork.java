package dev.heddle.jvm.net;

import dev.heddle.harness.invariant.coverage.NetworkBehavior.Protocol;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.Impairments;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.host.Impairment;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The hosts, ports and connections of one execution.
 *
 * <p>Each node is one of the {@link Hosts}, with the node's name. Applications are often configured
 * to run all their nodes on one machine, so a loopback address also reaches the other nodes, if the calling node does
 * not listen on the port itself.
 */
public final class TcpNetwork implements Impairments.Sockets {

    private static final int FIRST_FREE_PORT = 49_152;
    private static final int FREE_PORTS = 16_000;
    private static final int FEW_CONNECTIONS = 256;

    private final Port port;
    private final Hosts hosts;
    private final UdpNetwork udp;
    private final List<Listener> listeners = new ArrayList<>();
    /** The ports that have been bound in this execution, even if they are free again. */
    private final Set<Integer> usedPorts = new HashSet<>();
    private final List<Connection> connections = new ArrayList<>();
    private final Map<Integer, Supplier<Wiretap>> taps = new HashMap<>();
    /** The node that serves each service address. */
    private final Map<InetSocketAddress, Node> services = new HashMap<>();
    private final Map<Integer, Runnable> onDemand = new HashMap<>();
    private int freePorts;
    private int openAtLastSearch;

    /**
     * A port that accepts connections.
     *
     * @param accepts receives the listener's end of each new connection
     * @param isBacklogFull returns true if as many connections wait to be accepted as the application allows
     */
    record Listener(Node node, InetSocketAddress address, Consumer<Connection> accepts, BooleanSupplier isBacklogFull) {
        boolean isWildcard() {
            return address.getAddress().isAnyLocalAddress();
        }

        /** Returns true if another address with the same port cannot be bound on this listener's node. */
        boolean overlaps(InetSocketAddress other) {
            return isWildcard() || other.getAddress().isAnyLocalAddress() || address.equals(other);
        }

        /** Returns true if a node reaches this listener at an address with its port. */
        boolean isReachedBy(Node client, InetSocketAddress target) {
            if (address.equals(target)) {
                return true;
            }
            boolean isOnLoopback = target.getAddress().isLoopbackAddress() && isWildcard();
            return isOnLoopback && (node == client || !node.isService());
        }
    }

    public TcpNetwork(Port port, List<Node> nodes) {
        this.port = port;
        hosts = new Hosts(nodes);
        udp = new UdpNetwork(port, hosts);
    }

    /** Clears the state of the previous execution. */
    public void reset() {
        hosts.reset();
        udp.reset();
        listeners.clear();
        usedPorts.clear();
        connections.clear();
        taps.clear();
        onDemand.clear();
        services.clear();
        freePorts = 0;
    }

    /** Frees the ports of a node that has crashed, and resets its connections unless it has lost power. */
    public void crashed(Node node) {
        listeners.removeIf(listener -> listener.node() == node);
        udp.crashed(node);
        List.copyOf(connections).stream().filter(open -> open.node() == node && !open.isOver())
                .forEach(node.hasLostPower() ? Connection::losePower : Connection::abort);
    }

    public Hosts hosts() {
        return hosts;
    }

    UdpNetwork udp() {
        return udp;
    }

    @Override
    public List<Connection> flows(Impairment impairment) {
        return connections.stream().filter(connection -> connection.transmitter.isSubjectTo(impairment)).toList();
    }

    @Override
    public void stopFaults() {
        for (Connection connection : connections) {
            connection.impairments().hits.clear();
            Stream.of(connection, connection.peer()).filter(Objects::nonNull).forEach(end -> end.outgoing.hurry());
        }
    }

    // ---- listening ----

    /** Returns the next ephemeral port that has no listener. */
    public int freePort() {
        return IntStream.generate(() -> FIRST_FREE_PORT + freePorts++ % FREE_PORTS).limit(FREE_PORTS)
                .filter(number -> on(number).findAny().isEmpty()).findFirst().orElseThrow();
    }

    /** Returns the address that a socket gets if it is bound to {@code wanted}, which may be null or have no port. */
    InetSocketAddress bind(Node node, SocketAddress wanted) throws SocketException {
        InetSocketAddress requested = wanted == null ? new InetSocketAddress(0) : (InetSocketAddress) wanted;
        if (requested.isUnresolved()) {
            throw new SocketException("Unresolved address");
        }
        InetSocketAddress address =
                requested.getPort() == 0 ? new InetSocketAddress(requested.getAddress(), freePort()) : requested;
        if (on(address.getPort()).anyMatch(other -> other.node() == node && other.overlaps(address))) {
            throw new BindException("Address already in use");
        }
        usedPorts.add(address.getPort());
        return address;
    }

    void add(Listener listener) {
        listeners.add(listener);
    }

    void remove(Listener listener) {
        listeners.removeIf(other -> other == listener);
    }

    /**
     * Routes all connections for an address to a node, even while that node is down. Several services can have the same
     * host, which may also be {@code localhost} or an IP address.
     *
     * @param service null to refuse all connections
     */
    public void route(String host, int portNumber, Node service) {
        InetAddress address = host.matches("localhost|[0-9.]+")
                ? new InetSocketAddress(host, portNumber).getAddress()
                : hosts.home(hosts.ofService(host, service));
        usedPorts.add(portNumber);
        services.put(new InetSocketAddress(address, portNumber), service);
    }

    /**
     * Accepts connections to a port on a node, without a socket or a thread.
     *
     * @param accepts receives the server's end of each new connection
     * @return an action that frees the port
     */
    public Runnable listen(Node node, int portNumber, Consumer<Connection> accepts) {
        Listener listener = new Listener(node, new InetSocketAddress(portNumber), connection -> {
            track(connection);
            accepts.accept(connection);
        }, () -> false);
        usedPorts.add(portNumber);
        add(listener);
        return () -> remove(listener);
    }

    /** Starts a server just before the first connection to its port. */
    public void startOnDemand(int portNumber, Runnable start) {
        onDemand.put(portNumber, start);
    }

    /** Returns true if a node or a service has bound a port in this execution. */
    public boolean wasBound(int portNumber) {
        return usedPorts.contains(portNumber);
    }

    /**
     * Returns true if an address may refer to a real server: it is not the address of a node, and no node or service
     * has bound its port in this execution. All ports of a node are simulated, whether they are open or closed.
     */
    public boolean mayBeReal(InetSocketAddress address) {
        return hosts.nodeAt(address.getAddress()).isEmpty() && !wasBound(address.getPort());
    }

    /**
     * Returns true if an address belongs to a service or another server in the scenario.
     *
     * @param ports the candidate ports; they matter only for a loopback address, which all nodes share
     */
    public boolean leadsToServer(String host, Set<Integer> ports) {
        if (host.matches("localhost|127\\.0\\.0\\.1")) {
            return ports.stream().anyMatch(number -> on(number).anyMatch(listener -> listener.node().isBlackBox())
                    || services.get(new InetSocketAddress(InetAddress.getLoopbackAddress(), number)) != null);
        }
        InetAddress address = hosts.resolve(host);
        if (address != null && hosts.nodeAt(address).filter(Node::isServer).isPresent()) {
            return true;
        }
        return services.entrySet().stream().filter(route -> route.getValue() != null)
                .anyMatch(route -> route.getKey().getHostString().equals(host));
    }

    /** Returns the ports on which a node listens, in ascending order. */
    public List<Integer> portsOf(Node node) {
        return listeners.stream().filter(listener -> listener.node() == node)
                .map(listener -> listener.address().getPort()).distinct().sorted().toList();
    }

    private Stream<Listener> on(int portNumber) {
        return listeners.stream().filter(listener -> listener.address().getPort() == portNumber);
    }

    // ---- connecting ----

    /**
     * Starts connecting a node to an address. The connection is reset if nothing is listening there.
     *
     * @param bound the address to which the socket is bound, or null
     */
    Connection connect(Node from, InetSocketAddress bound, InetSocketAddress to) {
        Runnable startServer = onDemand.remove(to.getPort());
        if (startServer != null) {
            startServer.run();
        }
        boolean loopback = to.getAddress().isLoopbackAddress();
        Node node = destination(from, to);
        InetSocketAddress local = new InetSocketAddress(
                loopback ? InetAddress.getLoopbackAddress() : hosts.addressOf(from),
                bound == null ? freePort() : bound.getPort());
        Connection connection = new Connection(port, from, node, new Connection.Addresses(local, to));
        if (hosts.isVacated(to.getAddress())) {
            connection.path.vacate();
        }
        if (node != null) {
            port.remark((port.impairments().reach(from, node) ? Protocol.TCP : Protocol.LOOPBACK).remark());
        }
        if (node != null && !from.isBlackBox() && taps.containsKey(node.index())) {
            connection.tap = taps.get(node.index()).get();
        }
        return open(connection, () -> listenerOf(node, to));
    }

    /** Returns the node to which an address leads, or null. */
    private Node destination(Node from, InetSocketAddress to) {
        InetSocketAddress route = new InetSocketAddress(hosts.home(to.getAddress()), to.getPort());
        if (services.containsKey(route)) {
            // The service is null if the route refuses all connections.
            return services.get(route);
        }
        Optional<Node> owner = hosts.nodeAt(to.getAddress());
        if (owner.isPresent()) {
            return owner.get();
        }
        List<Node> listening =
                on(to.getPort()).filter(listener -> listener.isReachedBy(from, to)).map(Listener::node).toList();
        if (listening.contains(from)) {
            return from;
        }
        return listening.isEmpty() ? null : listening.get(0);
    }

    /** Observes every subsequent connection from the application to a server, until the end of the execution. */
    public void tap(Node server, Supplier<Wiretap> newTap) {
        taps.put(server.index(), newTap);
    }

    /** Connects an external client to a node's port, and returns the client's end. */
    public Connection connectClient(Node node, int portNumber) {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        InetSocketAddress to = new InetSocketAddress(loopback, portNumber);
        return open(new Connection(port, null, node,
                new Connection.Addresses(new InetSocketAddress(loopback, freePort()), to)), () -> listenerOf(node, to));
    }

    private Listener listenerOf(Node node, InetSocketAddress address) {
        return on(address.getPort()).filter(listener -> listener.node() == node)
                .min(Comparator.comparing(listener -> !listener.address().equals(address))).orElse(null);
    }

    private Connection open(Connection connection, Supplier<Listener> listener) {
        track(connection);
        connection.connect(listener);
        return connection;
    }

    /** Records one end of a connection, so that a crash of its node resets it. */
    void track(Connection connection) {
        // Under load, thousands may be open. They are then searched only when their number has doubled.
        if (connections.size() < FEW_CONNECTIONS || connections.size() >= 2 * openAtLastSearch) {
            connections.removeIf(Connection::isOver);
            openAtLastSearch = connections.size();
        }
        connections.add(connection);
    }
}
