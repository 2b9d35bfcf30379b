package dev.heddle.jvm.net;

import dev.heddle.jvm.net.UdpNetwork.Datagram;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.Deque;

/** The state of a UDP socket. Sockets and channels both use this class. */
final class DatagramState extends SocketState {
    private static final int MAX_BYTES = 65_507;
    /** The number of datagrams that fit into the receive buffer; about the same as on Linux for small datagrams. */
    private static final int CAPACITY = 256;

    /** The only peer of a connected socket, or null. */
    InetSocketAddress remote;
    final Deque<Datagram> received = new ArrayDeque<>();

    DatagramState(SocketOwner host) {
        super(host, OptionValues.ofUdp());
    }

    @Override
    void bind(SocketAddress wanted) throws SocketException {
        InetSocketAddress given = wanted == null ? new InetSocketAddress(0) : (InetSocketAddress) wanted;
        if (host.network().udp().socketAt(host.node(), given.getPort()).isPresent()) {
            throw new BindException("Address already in use");
        }
        bound = given.getPort() == 0 ? new InetSocketAddress(given.getAddress(), host.network().freePort()) : given;
        host.network().udp().add(this);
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
        return source.equals(remote) || remote.getPort() == source.getPort()
                && (UdpNetwork.isLocal(remote) || UdpNetwork.isLocal(source));
    }

    boolean isReadable() {
        return !received.isEmpty();
    }

    @Override
    void close() {
        host.network().udp().remove(this);
        super.close();
    }
}
