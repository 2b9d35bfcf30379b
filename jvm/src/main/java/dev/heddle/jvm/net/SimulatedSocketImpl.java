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
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The implementation of a {@link Socket} or a {@link ServerSocket}. */
final class SimulatedSocketImpl extends SocketImpl {

    /** The options that have an effect or a default, by their constants in {@link java.net.SocketOptions}. */
    private static final Map<Integer, SocketOption<?>> OPTIONS = Map.of(
            SO_SNDBUF, StandardSocketOptions.SO_SNDBUF, SO_RCVBUF, StandardSocketOptions.SO_RCVBUF,
            SO_LINGER, StandardSocketOptions.SO_LINGER, IP_TOS, StandardSocketOptions.IP_TOS,
            SO_KEEPALIVE, StandardSocketOptions.SO_KEEPALIVE, SO_REUSEADDR, StandardSocketOptions.SO_REUSEADDR,
            TCP_NODELAY, StandardSocketOptions.TCP_NODELAY);

    private final SocketState state;
    private int timeoutMillis;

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
        state.listen();
    }

    @Override
    protected void accept(SocketImpl into) throws IOException {
        await(state::canAccept, timeoutMillis, "Accept");
        if (!state.canAccept()) {
            throw new SocketException("Socket closed");
        }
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
        state.connect(target);
        await(state.connection::isSettled, millis, "Connect");
        state.requireEstablished();
    }

    /** Waits like a real socket, which ignores interrupts. A timeout of 0 stands for none. */
    private void await(BooleanSupplier condition, int millis, String operation) throws SocketTimeoutException {
        boolean interrupted = Thread.interrupted();
        try {
            while (!state.await(condition, millis == 0 ? WaitQueue.FOREVER : TimeUnit.MILLISECONDS.toNanos(millis))) {
                if (!Thread.interrupted()) {
                    throw new SocketTimeoutException(operation + " timed out");
                }
                interrupted = true;
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    protected InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                await(() -> length == 0 || state.connection.isReadable(), timeoutMillis, "Read");
                return state.connection.read(ByteBuffer.wrap(bytes, offset, length));
            }

            @Override
            public int available() {
                return SimulatedSocketImpl.this.available();
            }
        };
    }

    @Override
    protected OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value});
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                for (ByteBuffer left = ByteBuffer.wrap(bytes, offset, length); left.hasRemaining();) {
                    await(state.connection::isWritable, 0, "Write");
                    state.connection.write(left);
                }
            }
        };
    }

    @Override
    protected int available() {
        return state.connection.available();
    }

    @Override
    protected void shutdownInput() {
        state.connection.endInput();
    }

    @Override
    protected void shutdownOutput() {
        state.connection.endOutput();
    }

    @Override
    protected void close() {
        state.close();
    }

    @Override
    protected void sendUrgentData(int data) throws IOException {
        throw new SocketException("urgent data are not simulated");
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
        } else if (OPTIONS.containsKey(id)) {
            state.options.put(OPTIONS.get(id), id == SO_LINGER && value instanceof Boolean ? -1 : value);
        }
    }

    @Override
    public Object getOption(int id) {
        return switch (id) {
            case SO_TIMEOUT -> timeoutMillis;
            case SO_BINDADDR -> state.local().getAddress();
            default -> OPTIONS.containsKey(id) ? state.options.get(OPTIONS.get(id)) : false;
        };
    }

    @Override
    protected <T> void setOption(SocketOption<T> name, T value) {
        state.options.put(name, value);
    }

    @Override
    protected <T> T getOption(SocketOption<T> name) {
        return name.type().cast(state.options.get(name));
    }

    @Override
    protected Set<SocketOption<?>> supportedOptions() {
        return Set.copyOf(state.options.keySet());
    }
}
