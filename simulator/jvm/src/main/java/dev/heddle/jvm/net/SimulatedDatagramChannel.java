package dev.heddle.jvm.net;

import dev.heddle.jvm.net.UdpNetwork.Datagram;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyConnectedException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.MembershipKey;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SelectionKey;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.spi.SelectorProvider;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** A channel for a simulated UDP socket. */
final class SimulatedDatagramChannel extends DatagramChannel implements Selectable {
    private final DatagramState state;
    private DatagramSocket socket;

    SimulatedDatagramChannel(SelectorProvider provider, DatagramState state) {
        super(provider);
        this.state = state;
        state.memberships.channel = this;
    }

    @Override
    public int readyOps() {
        return SelectionKey.OP_WRITE | (state.isReadable() ? SelectionKey.OP_READ : 0);
    }

    @Override
    public DatagramChannel bind(SocketAddress local) throws IOException {
        bindOnce(local);
        return this;
    }

    @Override
    public DatagramChannel connect(SocketAddress remote) throws IOException {
        openState();
        if (isConnected()) {
            throw new AlreadyConnectedException();
        }
        state.setPeer(resolved(remote));
        return this;
    }

    private static InetSocketAddress resolved(SocketAddress address) {
        if (((InetSocketAddress) address).isUnresolved()) {
            throw new UnresolvedAddressException();
        }
        return (InetSocketAddress) address;
    }

    @Override
    public DatagramChannel disconnect() {
        state.remote = null;
        return this;
    }

    @Override
    public boolean isConnected() {
        return state.remote != null;
    }

    @Override
    public int send(ByteBuffer from, SocketAddress to) throws IOException {
        openState();
        InetSocketAddress address = resolved(to);
        byte[] data = new byte[from.remaining()];
        from.get(data);
        state.send(address, data);
        return data.length;
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        return send(from, connectedPeer());
    }

    @Override
    public long write(ByteBuffer[] buffers, int offset, int length) throws IOException {
        List<ByteBuffer> parts = Arrays.asList(buffers).subList(offset, offset + length);
        ByteBuffer all = ByteBuffer.allocate(parts.stream().mapToInt(ByteBuffer::remaining).sum());
        parts.forEach(all::put);
        return write(all.flip());
    }

    private InetSocketAddress connectedPeer() {
        if (!isConnected()) {
            throw new NotYetConnectedException();
        }
        return state.remote;
    }

    @Override
    public SocketAddress receive(ByteBuffer into) throws IOException {
        Datagram next = next();
        fill(List.of(into), next);
        return next == null ? null : next.source();
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        return (int) read(new ByteBuffer[] {into}, 0, 1);
    }

    @Override
    public long read(ByteBuffer[] buffers, int offset, int length) throws IOException {
        connectedPeer();
        return fill(Arrays.asList(buffers).subList(offset, offset + length), next());
    }

    /** Returns the next datagram, or null if there is none and the channel does not block. */
    private Datagram next() throws IOException {
        openState();
        state.bindIfUnbound();
        awaitIfBlocking(state::isReadable, 0);
        return state.received.poll();
    }

    /** Copies the bytes that fit, and returns the number copied. */
    private static int fill(List<ByteBuffer> buffers, Datagram datagram) {
        if (datagram == null) {
            return 0;
        }
        int copied = 0;
        for (ByteBuffer into : buffers) {
            int count = Math.min(into.remaining(), datagram.data().length - copied);
            into.put(datagram.data(), copied, count);
            copied += count;
        }
        return copied;
    }

    @Override
    public MembershipKey join(InetAddress group, NetworkInterface device) throws IOException {
        openState();
        return state.memberships.join(group, device, null);
    }

    @Override
    public MembershipKey join(InetAddress group, NetworkInterface device, InetAddress source) throws IOException {
        openState();
        return state.memberships.join(group, device, Objects.requireNonNull(source, "source"));
    }

    @Override
    public DatagramSocket socket() {
        if (socket == null) {
            socket = new ChannelDatagramSocket();
        }
        return socket;
    }

    @Override
    public SocketAddress getRemoteAddress() {
        return state.remote;
    }

    @Override
    public SocketAddress getLocalAddress() throws IOException {
        return openState().local();
    }

    @Override
    public <T> DatagramChannel setOption(SocketOption<T> name, T value) throws IOException {
        openState().options.set(name, value);
        return this;
    }

    @Override
    public SocketState state() {
        return state;
    }

    @Override
    protected void implCloseSelectableChannel() {
        state.close();
    }

    @Override
    protected void implConfigureBlocking(boolean block) {
        // Nothing to do: each operation checks isBlocking() itself.
    }

    /** The view of this channel as a socket. */
    private final class ChannelDatagramSocket extends DatagramSocket {
        ChannelDatagramSocket() {
            super(new SimulatedDatagramImpl(state));
        }

        @Override
        public DatagramChannel getChannel() {
            return SimulatedDatagramChannel.this;
        }

        @Override
        public boolean isBound() {
            return state.bound != null;
        }

        @Override
        public SocketAddress getLocalSocketAddress() {
            return state.bound;
        }

        @Override
        public boolean isConnected() {
            return state.remote != null;
        }

        @Override
        public SocketAddress getRemoteSocketAddress() {
            return state.remote;
        }

        @Override
        public boolean isClosed() {
            return !isOpen();
        }

        @Override
        public void close() {
            try {
                SimulatedDatagramChannel.this.close();
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }
    }
}
