package dev.heddle.jvm.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.nio.channels.IllegalBlockingModeException;
import java.nio.channels.NotYetBoundException;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;

/** A channel that accepts simulated connections. */
final class SimulatedServerChannel extends ServerSocketChannel implements Selectable {

    private final SocketState state;
    private ServerSocket socket;

    SimulatedServerChannel(SelectorProvider provider, SocketState state) {
        super(provider);
        this.state = state;
    }

    @Override
    public int readyOps() {
        return state.canAccept() ? SelectionKey.OP_ACCEPT : 0;
    }

    @Override
    public ServerSocketChannel bind(SocketAddress local, int backlog) throws IOException {
        bindOnce(local);
        state.listen(backlog);
        return this;
    }

    @Override
    public SocketChannel accept() throws IOException {
        return accept(0);
    }

    /** @param timeoutMillis 0 for no timeout */
    private SocketChannel accept(int timeoutMillis) throws IOException {
        if (openState().local() == null) {
            throw new NotYetBoundException();
        } else if (!awaitIfBlocking(state::canAccept, timeoutMillis)) {
            throw new SocketTimeoutException("Accept timed out");
        } else if (!state.canAccept()) {
            return null;
        }
        SocketState accepted = new SocketState(state.host, false);
        state.accept(accepted);
        return new SimulatedSocketChannel(provider(), accepted);
    }

    @Override
    public ServerSocket socket() {
        if (socket == null) {
            socket = new ChannelServerSocket();
        }
        return socket;
    }

    @Override
    public <T> ServerSocketChannel setOption(SocketOption<T> name, T value) throws IOException {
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

    /** The view of this channel as a socket. */
    private final class ChannelServerSocket extends ServerSocket {

        ChannelServerSocket() {
            super(new SimulatedSocketImpl(state));
        }

        @Override
        public ServerSocketChannel getChannel() {
            return SimulatedServerChannel.this;
        }

        @Override
        public void bind(SocketAddress local, int backlog) throws IOException {
            ChannelSocket.translated(() -> SimulatedServerChannel.this.bind(local, backlog));
        }

        @Override
        public boolean isBound() {
            return state.local() != null;
        }

        @Override
        public InetAddress getInetAddress() {
            return isBound() ? state.local().getAddress() : null;
        }

        @Override
        public Socket accept() throws IOException {
            int timeoutMillis = isOpen() ? getSoTimeout() : 0;
            SocketChannel accepted = ChannelSocket.translated(() -> SimulatedServerChannel.this.accept(timeoutMillis));
            if (accepted == null) {
                throw new IllegalBlockingModeException();
            }
            return accepted.socket();
        }

        @Override
        public boolean isClosed() {
            return !isOpen();
        }

        @Override
        public void close() throws IOException {
            SimulatedServerChannel.this.close();
        }
    }
}
