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
import java.nio.channels.AsynchronousCloseException;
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
        if (connection == null || connection.isHungUp()) {
            // Linux reports a hang-up for unconnected sockets too, and the JDK then selects the channel for all
            // operations.
            return validOps();
        } else if (!connected) {
            return connection.isSettled() ? SelectionKey.OP_CONNECT : 0;
        }
        return (connection.isReadable() ? SelectionKey.OP_READ : 0)
                | (connection.isWritable() ? SelectionKey.OP_WRITE : 0);
    }

    @Override
    public SocketChannel bind(SocketAddress local) throws IOException {
        if (isConnectionPending()) {
            throw new ConnectionPendingException();
        }
        bindOnce(local);
        return this;
    }

    @Override
    public boolean connect(SocketAddress remote) throws IOException {
        return connect(remote, 0);
    }

    /** @param timeoutMillis 0 for no timeout */
    boolean connect(SocketAddress remote, int timeoutMillis) throws IOException {
        if (((InetSocketAddress) remote).isUnresolved()) {
            throw new UnresolvedAddressException();
        } else if (openState().connection != null) {
            throw connected ? new AlreadyConnectedException() : new ConnectionPendingException();
        }
        state.connect((InetSocketAddress) remote);
        return isBlocking() && finishConnect(timeoutMillis);
    }

    @Override
    public boolean finishConnect() throws IOException {
        return isConnected() || finishConnect(0);
    }

    private boolean finishConnect(int timeoutMillis) throws IOException {
        if (openState().connection == null) {
            throw new NoConnectionPendingException();
        } else if (!awaitIfBlocking(state.connection::isSettled, timeoutMillis)) {
            close();
            throw state.timeout("Connect", timeoutMillis);
        } else if (state.connection.isSettled()) {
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

    /** Returns the connection, or throws unless the channel is open and connected. */
    Connection connection() throws ClosedChannelException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        } else if (!connected) {
            throw new NotYetConnectedException();
        }
        return state.connection;
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        return read(into, 0);
    }

    /** @param timeoutMillis 0 for no timeout */
    int read(ByteBuffer into, int timeoutMillis) throws IOException {
        Connection connection = connection();
        if (!awaitIfBlocking(() -> !into.hasRemaining() || connection.isReadable(), timeoutMillis)) {
            throw state.timeout("Read", timeoutMillis);
        }
        return into.hasRemaining() || connection.isInputShutDown() ? connection.read(into) : 0;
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
        Connection connection = connection();
        int total = 0;
        do {
            awaitIfBlocking(() -> !from.hasRemaining() || connection.isWritable(), 0);
            if (connection.isOutputShutDown()) {
                throw new AsynchronousCloseException();
            }
            total += from.hasRemaining() ? writeSome(from) : 0;
        } while (isBlocking() && from.hasRemaining());
        return total;
    }

    /** Writes without waiting. Unlike a socket, a channel reports failed writes as plain {@link IOException}s. */
    private int writeSome(ByteBuffer from) throws IOException {
        try {
            return state.connection.write(from);
        } catch (SocketException e) {
            throw new IOException(e.getMessage());
        }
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
        connection().shutDownInput();
        return this;
    }

    @Override
    public SocketChannel shutdownOutput() throws IOException {
        connection().shutDownOutput();
        return this;
    }

    @Override
    public SocketAddress getRemoteAddress() throws IOException {
        return openState().connection == null ? null : state.connection.remote;
    }

    @Override
    public Socket socket() {
        try {
            if (socket == null) {
                socket = new ChannelSocket(this);
            }
            return socket;
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public <T> SocketChannel setOption(SocketOption<T> name, T value) throws IOException {
        openState().options.set(name, value);
        return this;
    }

    @Override
    public SocketAddress getLocalAddress() throws IOException {
        return openState().local();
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
}
