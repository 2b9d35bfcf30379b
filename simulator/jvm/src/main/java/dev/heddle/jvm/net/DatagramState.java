package dev.heddle.jvm.net;

import static java.net.StandardSocketOptions.SO_BROADCAST;
import static java.net.StandardSocketOptions.SO_REUSEADDR;
import static java.net.StandardSocketOptions.SO_REUSEPORT;

import dev.heddle.jvm.net.UdpNetwork.Datagram;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Stream;

/** The state of a UDP socket. Sockets and channels both use this class. */
final class DatagramState extends SocketState {
    private static final int MAX_BYTES = 65_507;
    /** The number of datagrams that fit into the receive buffer; about the same as on Linux for small datagrams. */
    private static final int CAPACITY = 256;

    /** The only peer of a connected socket, or null. */
    InetSocketAddress remote;
    final Deque<Datagram> received = new ArrayDeque<>();
    final Memberships memberships = new Memberships();

    DatagramState(SocketOwner host) {
        super(host, OptionValues.ofUdp());
    }

    @Override
    void bind(SocketAddress wanted) throws SocketException {
        InetSocketAddress given = wanted == null ? new InetSocketAddress(0) : (InetSocketAddress) wanted;
        if (host.network().udp().isInUse(this, given)) {
            throw new BindException("Address already in use");
        }
        bound = given.getPort() == 0 ? new InetSocketAddress(given.getAddress(), host.network().freePort()) : given;
        host.network().udp().add(this);
    }

    /** Returns true if this bound socket occupies an address. */
    boolean overlaps(InetSocketAddress other) {
        if (bound.getPort() != other.getPort()) {
            return false;
        }
        return bound.equals(other) || bound.getAddress().isAnyLocalAddress() || other.getAddress().isAnyLocalAddress();
    }

    /** Returns true if both sockets allow others on their port, as the members of a multicast group do. */
    boolean sharesPortWith(DatagramState other) {
        return Stream.of(SO_REUSEADDR, SO_REUSEPORT).anyMatch(reuse -> options.get(reuse) && other.options.get(reuse));
    }

    boolean takesUnicastAt(int portNumber) {
        return bound.getPort() == portNumber && !UdpNetwork.isForMany(bound.getAddress());
    }

    /** Returns true if this bound socket receives what a source sends to a multicast or broadcast address. */
    boolean listensTo(InetSocketAddress to, InetAddress source) {
        if (!overlaps(to)) {
            // As on Linux, a socket that is bound to the address of an interface receives only unicast datagrams.
            return false;
        }
        return !to.getAddress().isMulticastAddress() || memberships.admit(to.getAddress(), source);
    }

    void bindIfUnbound() throws SocketException {
        if (bound == null) {
            bind(null);
        }
    }

    /** Sets the only peer. As on Linux, an unbound socket gets the local address that routes to that peer. */
    void setPeer(InetSocketAddress peer) throws SocketException {
        bindIfUnbound();
        remote = peer;
        if (bound.getAddress().isAnyLocalAddress()) {
            bound = new InetSocketAddress(host.network().udp().sourceAddress(host.node(), peer), bound.getPort());
        }
    }

    void send(InetSocketAddress to, byte[] data) throws SocketException {
        requireOpen();
        if (data.length > MAX_BYTES) {
            throw new SocketException("Message too long");
        }
        if (Hosts.isBroadcast(to.getAddress()) && !options.get(SO_BROADCAST)) {
            throw new BindException("Permission denied");
        }
        bindIfUnbound();
        host.network().udp().send(this, to, data);
    }

    void add(Datagram datagram) {
        if (received.size() < CAPACITY && (remote == null || isPeer(datagram.source()))) {
            received.add(datagram);
            changed();
        }
    }

    /** Returns true if an address matches the connected peer. For loopback addresses, only the port is compared. */
    private boolean isPeer(InetSocketAddress source) {
        return source.equals(remote) || (remote.getPort() == source.getPort()
                && (UdpNetwork.isLocal(remote) || UdpNetwork.isLocal(source)));
    }

    boolean isReadable() {
        return !received.isEmpty();
    }

    @Override
    void close() {
        host.network().udp().remove(this);
        memberships.dropAll();
        super.close();
    }
}
