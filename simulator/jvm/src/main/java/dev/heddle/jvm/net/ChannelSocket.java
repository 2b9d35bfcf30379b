package dev.heddle.jvm.net;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyBoundException;
import java.nio.channels.AlreadyConnectedException;
import java.nio.channels.NotYetBoundException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;

/** The view of a simulated channel as a {@link Socket}. Its operations can be interrupted, like the channel's. */
final class ChannelSocket extends Socket {

    private final SimulatedSocketChannel channel;
    private final SocketState state;

    /** A channel operation. */
    interface Operation<T> {
        T run() throws IOException;
    }

    ChannelSocket(SimulatedSocketChannel channel) throws SocketException {
        super(new SimulatedSocketImpl(channel.state()));
        this.channel = channel;
        state = channel.state();
    }

    /** Runs an operation, and translates unchecked channel exceptions into those that sockets throw. */
    static <T> T translated(Operation<T> operation) throws IOException {
        try {
            return operation.run();
        } catch (AlreadyBoundException e) {
            throw new SocketException("Already bound");
        } catch (AlreadyConnectedException e) {
            throw new SocketException("Already connected");
        } catch (NotYetBoundException e) {
            throw new SocketException("Socket is not bound yet");
        } catch (NotYetConnectedException e) {
            throw new SocketException("Socket is not connected");
        } catch (UnresolvedAddressException e) {
            throw new SocketException("Unresolved address");
        }
    }

    @Override
    public SocketChannel getChannel() {
        return channel;
    }

    @Override
    public void bind(SocketAddress local) throws IOException {
        translated(() -> channel.bind(local));
    }

    @Override
    public void connect(SocketAddress address, int timeoutMillis) throws IOException {
        if (address instanceof InetSocketAddress remote && remote.isUnresolved()) {
            throw new UnknownHostException(remote.getHostName());
        }
        channel.requireBlocking();
        translated(() -> channel.connect(address, timeoutMillis));
    }

    @Override
    public boolean isBound() {
        return state.local() != null;
    }

    @Override
    public boolean isConnected() {
        return channel.isConnected();
    }

    @Override
    public boolean isClosed() {
        return !channel.isOpen();
    }

    @Override
    public InetAddress getInetAddress() {
        return state.connection == null ? null : state.connection.remote.getAddress();
    }

    @Override
    public int getPort() {
        return state.connection == null ? 0 : state.connection.remote.getPort();
    }

    @Override
    public SocketAddress getRemoteSocketAddress() {
        return state.connection == null ? null : state.connection.remote;
    }

    @Override
    public SocketAddress getLocalSocketAddress() {
        return state.local();
    }

    @Override
    public InputStream getInputStream() throws IOException {
        requireUsable(isInputShutdown(), "input");
        return new SocketStreams.Input(this) {
            @Override
            int read(ByteBuffer into) throws IOException {
                channel.connection();
                channel.requireBlocking();
                return channel.read(into, getSoTimeout());
            }

            @Override
            public int available() throws IOException {
                return channel.connection().available();
            }
        };
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        requireUsable(isOutputShutdown(), "output");
        return new SocketStreams.Output(this) {
            @Override
            void write(ByteBuffer from) throws IOException {
                channel.connection();
                channel.requireBlocking();
                channel.write(from);
            }
        };
    }

    private void requireUsable(boolean shutDown, String direction) throws SocketException {
        if (!isConnected()) {
            throw new SocketException(isClosed() ? "Socket is closed" : "Socket is not connected");
        } else if (shutDown) {
            throw new SocketException("Socket " + direction + " is shutdown");
        }
    }

    @Override
    public void shutdownInput() throws IOException {
        translated(channel::shutdownInput);
    }

    @Override
    public void shutdownOutput() throws IOException {
        translated(channel::shutdownOutput);
    }

    @Override
    public boolean isInputShutdown() {
        return state.connection != null && state.connection.isInputShutDown();
    }

    @Override
    public boolean isOutputShutdown() {
        return state.connection != null && state.connection.isOutputShutDown();
    }

    @Override
    public <T> Socket setOption(SocketOption<T> name, T value) throws IOException {
        channel.setOption(name, value);
        return this;
    }

    @Override
    public <T> T getOption(SocketOption<T> name) throws IOException {
        return channel.getOption(name);
    }

    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // It touches no state of the superclass.
    public void close() throws IOException {
        channel.close();
    }
}
