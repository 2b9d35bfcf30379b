package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.start;
import static dev.heddle.jvm.testing.Simulation.story;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.jvm.testing.Rewritten;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Each program has the same result on real sockets, which use the loopback interface, and on simulated ones. */
@ExtendWith(Rewritten.class)
class TcpTest {
    private interface Conversation {
        Object between(Socket client, Socket server) throws Exception;
    }

    private static void assertOnBoth(String expected, Callable<?> program) {
        assertEquals(expected, outcome(program), "real");
        assertEquals(expected, story(() -> note(outcome(program))), "simulated");
    }

    private static String outcome(Callable<?> program) {
        try {
            return String.valueOf(program.call());
        } catch (Exception e) {
            return e.getClass().getSimpleName();
        }
    }

    private static InetSocketAddress anyPort() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    }

    private static ServerSocket listen() throws Exception {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    private static Callable<?> connected(Conversation conversation) {
        return () -> {
            try (ServerSocket listener = listen();
                    Socket client = new Socket(listener.getInetAddress(), listener.getLocalPort());
                    Socket server = listener.accept()) {
                return conversation.between(client, server);
            }
        };
    }

    @Test
    void aHalfClosedConnectionStillAnswers() {
        assertOnBoth("ping pong", connected((client, server) -> {
            client.getOutputStream().write("ping".getBytes());
            client.shutdownOutput();
            String request = new String(server.getInputStream().readAllBytes());
            server.getOutputStream().write("pong".getBytes());
            server.close();
            return request + " " + new String(client.getInputStream().readAllBytes());
        }));
    }

    @Test
    void aLongStreamArrivesInOrder() {
        assertOnBoth("true", connected((client, server) -> {
            byte[] sent = new byte[1 << 20];
            for (int i = 0; i < sent.length; i++) {
                sent[i] = (byte) (i % 251);
            }
            Thread writer = start("writer", () -> client.getOutputStream().write(sent));
            byte[] received = server.getInputStream().readNBytes(sent.length);
            writer.join();
            return Arrays.equals(sent, received);
        }));
    }

    @Test
    void bothEndsAgreeOnTheirPorts() {
        assertOnBoth("true", connected((client, server) -> client.getLocalPort() == server.getPort()
                && client.getPort() == server.getLocalPort()));
    }

    @Test
    void waitingEndsAtTheTimeout() {
        assertOnBoth("SocketTimeoutException", connected((client, server) -> {
            client.setSoTimeout(20);
            return client.getInputStream().read();
        }));
        assertOnBoth("SocketTimeoutException", () -> {
            try (ServerSocket listener = listen()) {
                listener.setSoTimeout(20);
                return listener.accept();
            }
        });
    }

    @Test
    void closingEndsAReadOfAnotherThread() {
        assertOnBoth("SocketException", connected((client, server) -> {
            FutureTask<String> read = new FutureTask<>(() -> outcome(() -> client.getInputStream().read()));
            start("reader", read::run);
            Thread.sleep(20);
            client.close();
            return read.get();
        }));
    }

    @Test
    void aWriteAfterTheShutdownFails() {
        assertOnBoth("SocketException", connected((client, server) -> {
            var out = client.getOutputStream();
            client.shutdownOutput();
            out.write(1);
            return "written";
        }));
    }

    @Test
    void aPortIsBoundOnce() {
        assertOnBoth("BindException", () -> {
            try (ServerSocket first = listen(); ServerSocket second = new ServerSocket()) {
                second.bind(first.getLocalSocketAddress());
                return "bound";
            }
        });
    }

    @Test
    void aClosedPortRefusesConnections() {
        assertOnBoth("ConnectException", () -> {
            ServerSocket listener = listen();
            listener.close();
            return new Socket(listener.getInetAddress(), listener.getLocalPort());
        });
    }

    @Test
    void aSelectorReportsConnectionsDataAndTheEnd() {
        assertOnBoth("0 true 0 true 2 -1", () -> {
            try (Selector selector = Selector.open();
                    ServerSocketChannel listener = ServerSocketChannel.open().bind(anyPort())) {
                SelectionKey accepts = listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
                String seen = selector.selectNow() + " ";
                try (SocketChannel client = SocketChannel.open(listener.getLocalAddress())) {
                    selector.select();
                    seen += accepts.isAcceptable() + " ";
                    selector.selectedKeys().clear();
                    return seen + reads(client, listener.accept(), selector);
                }
            }
        });
    }

    private static String reads(SocketChannel client, SocketChannel server, Selector selector) throws Exception {
        try (server) {
            SelectionKey reads = server.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            ByteBuffer buffer = ByteBuffer.allocate(8);
            String seen = server.read(buffer) + " ";
            client.write(ByteBuffer.wrap(new byte[2]));
            selector.select();
            seen += reads.isReadable() + " " + server.read(buffer) + " ";
            selector.selectedKeys().clear();
            client.close();
            selector.select();
            return seen + server.read(buffer);
        }
    }

    @Test
    void aWakeUpEndsASelection() {
        assertOnBoth("0", () -> {
            try (Selector selector = Selector.open()) {
                start("waker", selector::wakeup);
                return selector.select();
            }
        });
    }

    @Test
    void anInterruptClosesAChannel() {
        assertOnBoth("ClosedByInterruptException false", () -> {
            try (ServerSocketChannel listener = ServerSocketChannel.open().bind(anyPort())) {
                FutureTask<String> accept = new FutureTask<>(() -> outcome(listener::accept));
                start("acceptor", accept::run).interrupt();
                return accept.get() + " " + listener.isOpen();
            }
        });
    }
}
