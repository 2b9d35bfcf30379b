package dev.heddle.jvm.net;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.util.Set;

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
        socket().bind(local, backlog);
        return this;
    }

    @Override
    public SocketChannel accept() throws IOException {
        awaitIfBlocking(state::canAccept);
        if (!state.canAccept()) {
            return null;
        }
        SocketState accepted = new SocketState(state.host);
        state.accept(accepted);
        return new SimulatedSocketChannel(provider(), accepted);
    }

    @Override
    public ServerSocket socket() {
        socket = socket == null ? new ChannelServerSocket() : socket;
        return socket;
    }

    @Override
    public <T> ServerSocketChannel setOption(SocketOption<T> name, T value) {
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
        public Socket accept() throws IOException {
            return SimulatedServerChannel.this.accept().socket();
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
