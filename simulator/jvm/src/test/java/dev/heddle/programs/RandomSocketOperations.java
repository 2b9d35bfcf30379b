package dev.heddle.programs;

import static java.nio.channels.SelectionKey.OP_READ;
import static java.nio.channels.SelectionKey.OP_WRITE;

import dev.heddle.jvm.testing.Simulation;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * A random sequence of operations on a socket or a channel, from its creation until after it is closed.
 *
 * <p>The results on real sockets do not depend on timing, for two reasons. A read is only made if the peer has sent
 * something, and waits until that has arrived. The peer never closes its socket, so it never causes a reset.
 */
final class RandomSocketOperations {
    private static final Object SKIPPED = "skipped";

    private final Random random;
    private final ServerSocket listener;
    private final Socket socket;
    /** Null if the socket has no channel. */
    private final SocketChannel channel;
    private Socket peer;
    private InputStream input = InputStream.nullInputStream();
    private OutputStream output = OutputStream.nullOutputStream();
    private int unread;

    private RandomSocketOperations(long seed, ServerSocket listener) throws IOException {
        this.listener = listener;
        random = new Random(seed);
        channel = seed % 3 == 0 ? null : SocketChannel.open();
        socket = channel == null ? new Socket() : channel.socket();
    }

    /** Returns one line for each operation. */
    static List<String> run(long seed, int count) throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return new RandomSocketOperations(seed, listener).run(count);
        }
    }

    private List<String> run(int count) throws IOException {
        List<Callable<?>> operations = Stream.of(life(), streams(), options(), onChannel()).flatMap(List::stream)
                .toList();
        List<String> results = new ArrayList<>();
        try (socket) {
            for (int i = 0; i < count; i++) {
                int chosen = random.nextInt(operations.size());
                // The JDK sometimes throws the subclass although no other thread has closed the channel.
                String outcome = TcpPrograms.outcome(operations.get(chosen))
                        .replace("AsynchronousCloseException", "ClosedChannelException");
                results.add(chosen + ": " + outcome + " " + state());
            }
        } finally {
            if (peer != null) {
                peer.close();
            }
        }
        return results;
    }

    private List<?> state() {
        return List.of(socket.isBound(), socket.isConnected(), socket.isClosed(), socket.isInputShutdown(),
                socket.isOutputShutdown(), socket.getPort() == listener.getLocalPort(), socket.getLocalPort() > 0,
                socket.getLocalAddress().isLoopbackAddress(), socket.getRemoteSocketAddress() == null);
    }

    private List<Callable<?>> life() {
        return List.of(this::connect, this::connect, this::connect,
                () -> rarely(() -> socket.bind(TcpPrograms.anyPort())),
                () -> rarely(socket::shutdownInput), () -> rarely(socket::shutdownOutput), () -> rarely(socket::close),
                () -> peer == null ? SKIPPED : rarely(peer::shutdownOutput));
    }

    private Object rarely(Simulation.Program operation) throws Exception {
        return random.nextInt(4) == 0 ? TcpPrograms.done(operation) : SKIPPED;
    }

    private Object connect() throws IOException {
        // The socket of a connected channel is left out, because the JDK does not specify its exception.
        if (channel == null || !channel.isConnected() && random.nextBoolean()) {
            socket.connect(listener.getLocalSocketAddress());
        } else if (!channel.connect(listener.getLocalSocketAddress())) {
            select(SelectionKey.OP_CONNECT);
            channel.finishConnect();
        }
        peer = listener.accept();
        input = socket.getInputStream();
        output = socket.getOutputStream();
        return peer.getPort() == socket.getLocalPort();
    }

    private List<Callable<?>> streams() {
        return List.of(this::send, this::send, () -> read(input::read), () -> read(socket.getInputStream()::read),
                () -> input.read(new byte[0]), () -> unread == 0 ? input.available() : SKIPPED,
                () -> write(output), () -> write(socket.getOutputStream()));
    }

    private Object send() throws IOException {
        if (peer == null || socket.isClosed() || socket.isInputShutdown() || peer.isOutputShutdown()) {
            return SKIPPED;
        }
        peer.getOutputStream().write(random.nextInt(100));
        return ++unread;
    }

    /** Reads at most one byte, unless the read would wait forever. */
    private Object read(Callable<Integer> read) throws Exception {
        if (peer != null && !socket.isClosed() && !socket.isInputShutdown()) {
            if (unread == 0 && !peer.isOutputShutdown()) {
                return SKIPPED;
            } else if (channel != null && !channel.isBlocking()) {
                select(OP_READ);
            }
        }
        int result = read.call();
        unread -= result < 0 ? 0 : 1;
        return result;
    }

    private Object write(OutputStream to) throws IOException {
        to.write(random.nextInt(100));
        return peer == null ? SKIPPED : peer.getInputStream().read();
    }

    private int select(int operations) throws IOException {
        try (Selector selector = Selector.open()) {
            SelectionKey key = channel.register(selector, operations);
            selector.select();
            return key.readyOps();
        }
    }

    private List<Callable<?>> options() {
        return List.of(() -> TcpPrograms.done(() -> socket.setKeepAlive(random.nextBoolean())),
                () -> TcpPrograms.done(() -> socket.setOOBInline(random.nextBoolean())),
                () -> TcpPrograms.done(() -> socket.setSoLinger(random.nextBoolean(), 1 + random.nextInt(3))),
                () -> socket.setOption(StandardSocketOptions.TCP_NODELAY, random.nextBoolean()) == socket,
                () -> List.of(socket.getKeepAlive(), socket.getOOBInline(), socket.getSoLinger(),
                        socket.getTcpNoDelay(), socket.getSoTimeout(), socket.getReuseAddress()));
    }

    private List<Callable<?>> onChannel() {
        return channel == null ? List.of() : List.of(
                () -> channel.configureBlocking(random.nextBoolean()).isBlocking(), channel::finishConnect,
                () -> rarely(() -> channel.bind(new InetSocketAddress(listener.getInetAddress(), 0))),
                () -> rarely(channel::shutdownInput), () -> rarely(channel::shutdownOutput),
                () -> channel.getLocalAddress() == null, () -> channel.getRemoteAddress() == null,
                () -> channel.getOption(StandardSocketOptions.SO_LINGER),
                () -> read(() -> channel.read(ByteBuffer.allocate(1))),
                () -> read(() -> (int) channel.read(new ByteBuffer[] {ByteBuffer.allocate(0), ByteBuffer.allocate(1)})),
                () -> channel.read(ByteBuffer.allocate(0)), () -> channel.write(ByteBuffer.allocate(0)),
                () -> channel.write(ByteBuffer.allocate(1)) + " " + peer.getInputStream().read(),
                () -> select(OP_WRITE));
    }
}
