package dev.heddle.jvm.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyConnectedException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ConnectionPendingException;
import java.nio.channels.NoConnectionPendingException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.spi.SelectorProvider;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** A channel for one end of a simulated connection. */
final class SimulatedSocketChannel extends SocketChannel implements Selectable {

    private final SocketState state;
    private boolean connected;
    private Socket socket;

    SimulatedSocketChannel(SelectorProvider provider, SocketState state) {
        super(provider);
        this.state = state;
        connected = state.connection != null;
    }

    @Override
    public int readyOps() {
        Connection connection = state.connection;
        if (!connected) {
            return connection != null && connection.isSettled() ? SelectionKey.OP_CONNECT : 0;
        }
        return (connection.isReadable() ? SelectionKey.OP_READ : 0)
                | (connection.isWritable() ? SelectionKey.OP_WRITE : 0);
    }

    @Override
    public SocketChannel bind(SocketAddress local) throws IOException {
        state.bind(local);
        return this;
    }

    @Override
    public boolean connect(SocketAddress remote) throws IOException {
        if (((InetSocketAddress) remote).isUnresolved()) {
            throw new UnresolvedAddressException();
        } else if (state.connection != null) {
            throw connected ? new AlreadyConnectedException() : new ConnectionPendingException();
        }
        state.connect((InetSocketAddress) remote);
        return isBlocking() && finishConnect();
    }

    @Override
    public boolean finishConnect() throws IOException {
        if (state.connection == null) {
            throw new NoConnectionPendingException();
        }
        awaitIfBlocking(state.connection::isSettled);
        if (state.connection.isSettled()) {
            connected = state.connection.isEstablished();
            if (!connected) {
                close();
            }
            state.requireEstablished();
        }
        return connected;
    }

    @Override
    public boolean isConnected() {
        return connected && isOpen();
    }

    @Override
    public boolean isConnectionPending() {
        return state.connection != null && !connected && isOpen();
    }

    private Connection connection() throws ClosedChannelException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        } else if (!connected) {
            throw new NotYetConnectedException();
        }
        return state.connection;
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        awaitIfBlocking(connection()::isReadable);
        return connection().read(into);
    }

    @Override
    public long read(ByteBuffer[] buffers, int offset, int length) throws IOException {
        long total = 0;
        for (int i = offset; i < offset + length && total >= 0 && (total == 0 || connection().available() > 0); i++) {
            total += read(buffers[i]);
        }
        return total;
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        int total = 0;
        do {
            awaitIfBlocking(connection()::isWritable);
            total += connection().write(from);
        } while (isBlocking() && from.hasRemaining());
        return total;
    }

    /** Writes the buffers as one segment. */
    @Override
    public long write(ByteBuffer[] buffers, int offset, int length) throws IOException {
        List<ByteBuffer> parts = Arrays.asList(buffers).subList(offset, offset + length);
        ByteBuffer all = ByteBuffer.allocate(parts.stream().mapToInt(ByteBuffer::remaining).sum());
        parts.forEach(part -> all.put(part.duplicate()));
        int total = write(all.flip());
        int left = total;
        for (ByteBuffer part : parts) {
            int count = Math.min(left, part.remaining());
            part.position(part.position() + count);
            left -= count;
        }
        return total;
    }

    @Override
    public SocketChannel shutdownInput() throws IOException {
        connection().endInput();
        return this;
    }

    @Override
    public SocketChannel shutdownOutput() throws IOException {
        connection().endOutput();
        return this;
    }

    @Override
    public SocketAddress getRemoteAddress() {
        return state.connection == null ? null : state.connection.remote;
    }

    @Override
    public Socket socket() {
        try {
            socket = socket == null ? new ChannelSocket(this) : socket;
            return socket;
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public <T> SocketChannel setOption(SocketOption<T> name, T value) {
        state.options.put(name, value);
        return this;
    }

    @Override
    public <T> T getOption(SocketOption<T> name) {
        return name.type().cast(state.options.get(name));
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return Set.copyOf(state.options.keySet());
    }

    @Override
    public SocketAddress getLocalAddress() {
        return state.local();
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
        // Each operation asks isBlocking.
    }
}
