package dev.heddle.jvm.net;

import dev.heddle.jvm.net.UdpNetwork.Datagram;
import dev.heddle.jvm.rewriting.Memory;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocketImpl;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.MembershipKey;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The implementation of a {@link java.net.DatagramSocket} or a {@link java.net.MulticastSocket}. */
final class SimulatedDatagramImpl extends DatagramSocketImpl {
    private static final Map<Integer, SocketOption<?>> OPTIONS = Map.of(
            SO_SNDBUF, StandardSocketOptions.SO_SNDBUF, SO_RCVBUF, StandardSocketOptions.SO_RCVBUF,
            IP_TOS, StandardSocketOptions.IP_TOS, SO_REUSEADDR, StandardSocketOptions.SO_REUSEADDR,
            SO_BROADCAST, StandardSocketOptions.SO_BROADCAST, SO_REUSEPORT, StandardSocketOptions.SO_REUSEPORT,
            IP_MULTICAST_IF2, StandardSocketOptions.IP_MULTICAST_IF);

    /** The packet fields that are accessed directly, because {@code setLength} would also truncate later datagrams. */
    private static final long CAPACITY = Memory.offset(DatagramPacket.class, "bufLength");
    private static final long LENGTH = Memory.offset(DatagramPacket.class, "length");

    private final DatagramState state;
    private int timeoutMillis;

    SimulatedDatagramImpl(DatagramState state) {
        this.state = state;
    }

    @Override
    protected void create() {}

    @Override
    protected void bind(int portNumber, InetAddress address) throws SocketException {
        // A channel's socket does not know that the channel is bound.
        if (state.bound == null) {
            state.bind(new InetSocketAddress(address, portNumber));
        }
    }

    @Override
    protected void connect(InetAddress address, int portNumber) throws SocketException {
        state.setPeer(new InetSocketAddress(address, portNumber));
    }

    @Override
    protected void disconnect() {
        state.remote = null;
    }

    @Override
    protected void send(DatagramPacket packet) throws IOException {
        state.send((InetSocketAddress) packet.getSocketAddress(),
                Arrays.copyOfRange(packet.getData(), packet.getOffset(), packet.getOffset() + packet.getLength()));
    }

    @Override
    protected void receive(DatagramPacket packet) throws IOException {
        peekData(packet);
        state.received.remove();
    }

    @Override
    protected int peekData(DatagramPacket packet) throws IOException {
        try {
            state.awaitOrThrow(state::isReadable, timeoutMillis, "Receive");
        } catch (SocketState.Interrupted interrupted) {
            close();
            throw interrupted.asClosed();
        }
        Datagram next = state.received.element();
        int length = Math.min(next.data().length, Memory.UNSAFE.getInt(packet, CAPACITY));
        System.arraycopy(next.data(), 0, packet.getData(), packet.getOffset(), length);
        Memory.UNSAFE.putInt(packet, LENGTH, length);
        packet.setSocketAddress(next.source());
        return next.source().getPort();
    }

    @Override
    protected int peek(InetAddress address) throws IOException {
        return peekData(new DatagramPacket(new byte[1], 1));
    }

    @Override
    protected int getLocalPort() {
        return state.bound == null ? 0 : state.bound.getPort();
    }

    boolean isClosed() {
        return state.isClosed();
    }

    @Override
    protected void close() {
        state.close();
    }

    @Override
    public void setOption(int id, Object value) throws SocketException {
        if (id == SO_TIMEOUT) {
            timeoutMillis = (Integer) value;
        } else if (id == IP_MULTICAST_LOOP) {
            // The old option is true if looping back is disabled.
            state.options.set(StandardSocketOptions.IP_MULTICAST_LOOP, !(Boolean) value);
        } else if (id == IP_MULTICAST_IF) {
            selectInterface((InetAddress) value);
        } else if (OPTIONS.containsKey(id)) {
            state.options.set(OPTIONS.get(id), value);
        }
    }

    /** Chooses the interface for outgoing multicast datagrams by its address, which need not be this node's. */
    private void selectInterface(InetAddress address) throws SocketException {
        NetworkInterface device = NetworkInterface.getByInetAddress(address);
        if (device != null) {
            state.options.set(StandardSocketOptions.IP_MULTICAST_IF, device);
        }
    }

    private InetAddress interfaceAddress() {
        NetworkInterface device = state.options.get(StandardSocketOptions.IP_MULTICAST_IF);
        return device == null ? new InetSocketAddress(0).getAddress() : device.getInetAddresses().nextElement();
    }

    @Override
    public Object getOption(int id) {
        return switch (id) {
            case SO_TIMEOUT -> timeoutMillis;
            case IP_MULTICAST_LOOP -> !state.options.get(StandardSocketOptions.IP_MULTICAST_LOOP);
            case IP_MULTICAST_IF -> interfaceAddress();
            case SO_BINDADDR -> (state.bound == null ? new InetSocketAddress(0) : state.bound).getAddress();
            default -> OPTIONS.containsKey(id) ? state.options.get(OPTIONS.get(id)) : false;
        };
    }

    @Override
    protected <T> void setOption(SocketOption<T> name, T value) {
        state.options.set(name, value);
    }

    @Override
    protected <T> T getOption(SocketOption<T> name) {
        return state.options.get(name);
    }

    @Override
    protected Set<SocketOption<?>> supportedOptions() {
        return state.options.supported();
    }

    @Override
    protected void setTimeToLive(int hops) {
        state.options.set(StandardSocketOptions.IP_MULTICAST_TTL, hops);
    }

    @Override
    protected int getTimeToLive() {
        return state.options.get(StandardSocketOptions.IP_MULTICAST_TTL);
    }

    @Override
    @Deprecated
    @SuppressWarnings("removal") // The method is abstract.
    protected void setTTL(byte hops) {
        setTimeToLive(Byte.toUnsignedInt(hops));
    }

    @Override
    @Deprecated
    @SuppressWarnings("removal") // The method is abstract.
    protected byte getTTL() {
        return (byte) getTimeToLive();
    }

    @Override
    protected void join(InetAddress group) throws SocketException {
        joinGroup(new InetSocketAddress(group, 0), null);
    }

    @Override
    protected void leave(InetAddress group) throws SocketException {
        leaveGroup(new InetSocketAddress(group, 0), null);
    }

    @Override
    protected void joinGroup(SocketAddress group, NetworkInterface device) throws SocketException {
        if (membership(group, device).isPresent()) {
            throw new SocketException("Already a member of group");
        }
        state.memberships.join(((InetSocketAddress) group).getAddress(), orDefault(device), null);
    }

    @Override
    protected void leaveGroup(SocketAddress group, NetworkInterface device) throws SocketException {
        membership(group, device).orElseThrow(() -> new SocketException("Not a member of group")).drop();
    }

    private Optional<MembershipKey> membership(SocketAddress group, NetworkInterface device) throws SocketException {
        return state.memberships.find(((InetSocketAddress) group).getAddress(), orDefault(device), null);
    }

    /** Returns the given interface, or else the one for outgoing multicast datagrams, or else the machine's first. */
    private NetworkInterface orDefault(NetworkInterface device) throws SocketException {
        if (device != null) {
            return device;
        }
        NetworkInterface outgoing = state.options.get(StandardSocketOptions.IP_MULTICAST_IF);
        return outgoing != null ? outgoing : NetworkInterface.getNetworkInterfaces().nextElement();
    }
}
