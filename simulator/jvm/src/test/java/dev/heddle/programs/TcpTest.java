package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.start;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static dev.heddle.programs.TcpPrograms.anyPort;
import static dev.heddle.programs.TcpPrograms.assertOnBoth;
import static dev.heddle.programs.TcpPrograms.assertSameOnBoth;
import static dev.heddle.programs.TcpPrograms.connected;
import static dev.heddle.programs.TcpPrograms.listen;
import static dev.heddle.programs.TcpPrograms.outcome;
import static dev.heddle.programs.TcpPrograms.outcomes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Each program has the same result on real sockets, which use the loopback interface, and on simulated ones. */
@ExtendWith(Rewritten.class)
@Tag("linux")
class TcpTest {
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
        assertOnBoth("SocketTimeoutException: Read timed out", connected((client, server) -> {
            client.setSoTimeout(20);
            return client.getInputStream().read();
        }));
        assertOnBoth("SocketTimeoutException: Accept timed out", () -> {
            try (ServerSocket listener = listen()) {
                listener.setSoTimeout(20);
                return listener.accept();
            }
        });
    }

    @Test
    void closingEndsAReadOfAnotherThread() {
        assertOnBoth("SocketException: Socket closed", connected((client, server) -> {
            var input = client.getInputStream();
            FutureTask<String> read = new FutureTask<>(() -> outcome(input::read));
            start("reader", read::run);
            client.close();
            return read.get();
        }));
    }

    @Test
    void aWriteAfterTheShutdownFails() {
        assertOnBoth("SocketException: Broken pipe", connected((client, server) -> {
            var out = client.getOutputStream();
            client.shutdownOutput();
            out.write(1);
            return "written";
        }));
    }

    @Test
    void aFailedConnectClosesItsSocket() {
        assertOnBoth("closed", () -> {
            ServerSocket gone = listen();
            gone.close();
            try (Socket client = new Socket()) {
                outcome(() -> TcpPrograms.done(() -> client.connect(gone.getLocalSocketAddress())));
                return outcome(client::getReceiveBufferSize).replaceAll(".* ", "");
            }
        });
    }

    @Test
    void aPortIsBoundOnce() {
        assertOnBoth("BindException: Address already in use", () -> {
            try (ServerSocket first = listen(); ServerSocket second = new ServerSocket()) {
                second.bind(first.getLocalSocketAddress());
                return "bound";
            }
        });
    }

    @Test
    void aClosedPortRefusesConnections() {
        assertOnBoth("ConnectException: Connection refused", () -> {
            ServerSocket listener = listen();
            listener.close();
            return new Socket(listener.getInetAddress(), listener.getLocalPort());
        });
    }

    @Test
    void theWildcardAddressReachesLoopback() {
        assertOnBoth("true", () -> {
            try (ServerSocket listener = listen();
                    SocketChannel client = SocketChannel.open(
                            new InetSocketAddress("0.0.0.0", listener.getLocalPort()))) {
                return client.getRemoteAddress().equals(listener.getLocalSocketAddress());
            }
        });
    }

    /** This program is only simulated, because a real port may belong to another program. */
    @Test
    void anEphemeralPortIsFree() {
        assertEquals("true", transcript(() -> {
            try (ServerSocket first = listen();
                    ServerSocket next = new ServerSocket(first.getLocalPort() + 1);
                    ServerSocket third = listen()) {
                note(third.getLocalPort() != next.getLocalPort());
            }
        }));
    }

    @Test
    void closingWithUnreadBytesEndsTheStream() {
        assertOnBoth("-1", connected((client, server) -> {
            client.getOutputStream().write(new byte[2]);
            server.getInputStream().read();
            server.close();
            return client.getInputStream().read();
        }));
    }

    @Test
    void bytesBeforeAResetCanBeRead() {
        assertOnBoth("2; SocketException: Connection reset", connected((client, server) -> {
            server.getOutputStream().write(new byte[] {1, 2});
            client.getInputStream().read();
            server.setSoLinger(true, 0);
            server.close();
            return outcomes(client.getInputStream()::read, client.getInputStream()::read);
        }));
    }

    @Test
    void writingToAClosedPeerBreaksThePipe() {
        assertOnBoth("-1; SocketException: Broken pipe; -1", connected((client, server) -> {
            server.close();
            return outcomes(client.getInputStream()::read, () -> {
                while (true) {
                    client.getOutputStream().write(1);
                }
            }, client.getInputStream()::read);
        }));
    }

    @Test
    void aSocketIgnoresInterrupts() {
        assertOnBoth("7; true", connected((client, server) -> {
            start("writer", () -> server.getOutputStream().write(7));
            Thread.currentThread().interrupt();
            return outcomes(client.getInputStream()::read, Thread::interrupted);
        }));
    }

    @Test
    void anAcceptedSocketInheritsOptions() throws Exception {
        assertSameOnBoth(connected((client, server) -> outcomes(client::getReuseAddress, server::getReuseAddress)));
    }

    @Test
    @Tag("long")
    void randomOperations() throws Exception {
        for (long seed = 1; seed <= 150; seed++) {
            long own = seed;
            List<String> simulated = new ArrayList<>();
            new Simulation(() -> simulated.addAll(RandomSocketOperations.run(own, 100))).transcripts(1);
            assertIterableEquals(RandomSocketOperations.run(seed, 100), simulated, "seed " + seed);
        }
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
