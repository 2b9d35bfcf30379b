package dev.heddle.jvm.net;

import java.io.FileDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;

/** The implementation of a {@link Socket} or a {@link ServerSocket}. */
final class SimulatedSocketImpl extends SocketImpl {

    /** The options that have an effect or a default, keyed by their constants in {@link java.net.SocketOptions}. */
    private static final Map<Integer, SocketOption<?>> OPTIONS = Map.of(
            SO_SNDBUF, StandardSocketOptions.SO_SNDBUF, SO_RCVBUF, StandardSocketOptions.SO_RCVBUF,
            SO_LINGER, StandardSocketOptions.SO_LINGER, IP_TOS, StandardSocketOptions.IP_TOS,
            SO_KEEPALIVE, StandardSocketOptions.SO_KEEPALIVE, SO_REUSEADDR, StandardSocketOptions.SO_REUSEADDR,
            TCP_NODELAY, StandardSocketOptions.TCP_NODELAY);

    private final SocketState state;
    private int timeoutMillis;
    /** True once a read has reported the end of the stream. Later reads do so too, even after a close. */
    private boolean atEnd;
    private boolean inlinesUrgentData;

    SimulatedSocketImpl(SocketState state) {
        this.state = state;
    }

    @Override
    protected void create(boolean stream) {
        fd = new FileDescriptor();
    }

    @Override
    protected void bind(InetAddress host, int portNumber) throws IOException {
        state.bind(new InetSocketAddress(host, portNumber));
        address = host;
    }

    @Override
    protected void listen(int backlog) {
        state.listen(backlog);
    }

    @Override
    protected void accept(SocketImpl into) throws IOException {
        state.awaitOrThrow(state::canAccept, timeoutMillis, "Accept");
        state.accept(((SimulatedSocketImpl) into).state);
    }

    @Override
    protected void connect(String host, int portNumber) throws IOException {
        connect(new InetSocketAddress(host, portNumber), 0);
    }

    @Override
    protected void connect(InetAddress host, int portNumber) throws IOException {
        connect(new InetSocketAddress(host, portNumber), 0);
    }

    @Override
    protected void connect(SocketAddress to, int millis) throws IOException {
        InetSocketAddress target = (InetSocketAddress) to;
        if (target.isUnresolved()) {
            throw new UnknownHostException(target.getHostName());
        }
        state.requireOpen();
        state.connect(target);
        try {
            state.awaitOrThrow(state.connection::isSettled, millis, "Connect");
            state.requireEstablished();
        } catch (IOException failed) {
            // The JDK releases the descriptor too, and clients such as HttpURLConnection rely on that.
            close();
            throw failed instanceof SocketState.Interrupted interrupted ? interrupted.asClosed() : failed;
        }
    }

    @Override
    protected InputStream getInputStream() {
        return new SocketStreams.Input(this::close) {
            @Override
            int read(ByteBuffer into) throws IOException {
                if (atEnd) {
                    return -1;
                }
                state.awaitOrThrow(state.connection::isReadable, timeoutMillis, "Read");
                int count = state.connection.read(into);
                atEnd = count < 0;
                return count;
            }

            @Override
            public int available() throws IOException {
                return SimulatedSocketImpl.this.available();
            }
        };
    }

    @Override
    protected OutputStream getOutputStream() {
        return new SocketStreams.Output(this::close) {
            @Override
            void write(ByteBuffer from) throws IOException {
                while (from.hasRemaining()) {
                    state.awaitOrThrow(state.connection::isWritable, 0, "Write");
                    state.connection.write(from);
                }
            }
        };
    }

    @Override
    protected int available() throws IOException {
        state.requireOpen();
        return state.connection.available();
    }

    @Override
    protected void shutdownInput() {
        state.connection.shutDownInput();
    }

    @Override
    protected void shutdownOutput() {
        state.connection.shutDownOutput();
    }

    @Override
    protected void close() {
        state.close();
    }

    @Override
    protected void sendUrgentData(int data) throws IOException {
        throw new SocketException("urgent data is not simulated");
    }

    @Override
    protected InetAddress getInetAddress() {
        return state.connection == null ? address : state.connection.remote.getAddress();
    }

    @Override
    protected int getPort() {
        return state.connection == null ? 0 : state.connection.remote.getPort();
    }

    @Override
    protected int getLocalPort() {
        return state.local() == null ? -1 : state.local().getPort();
    }

    @Override
    public void setOption(int id, Object value) {
        if (id == SO_TIMEOUT) {
            timeoutMillis = (Integer) value;
        } else if (id == SO_OOBINLINE) {
            inlinesUrgentData = (Boolean) value;
        } else if (OPTIONS.containsKey(id)) {
            state.options.set(OPTIONS.get(id), id == SO_LINGER && value instanceof Boolean ? -1 : value);
        }
    }

    @Override
    public Object getOption(int id) throws SocketException {
        state.requireOpen();
        return switch (id) {
            case SO_TIMEOUT -> timeoutMillis;
            case SO_OOBINLINE -> inlinesUrgentData;
            case SO_BINDADDR -> state.local().getAddress();
            default -> OPTIONS.containsKey(id) ? state.options.get(OPTIONS.get(id)) : false;
        };
    }

    @Override
    protected <T> void setOption(SocketOption<T> name, T value) throws IOException {
        state.requireOpen();
        state.options.set(name, value);
    }

    @Override
    protected <T> T getOption(SocketOption<T> name) throws IOException {
        state.requireOpen();
        return state.options.get(name);
    }

    @Override
    protected Set<SocketOption<?>> supportedOptions() {
        return state.options.supported();
    }
}
