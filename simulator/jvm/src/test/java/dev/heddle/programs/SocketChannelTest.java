package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.start;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static dev.heddle.programs.TcpPrograms.anyPort;
import static dev.heddle.programs.TcpPrograms.assertOnBoth;
import static dev.heddle.programs.TcpPrograms.assertSameOnBoth;
import static dev.heddle.programs.TcpPrograms.connectedChannels;
import static dev.heddle.programs.TcpPrograms.done;
import static dev.heddle.programs.TcpPrograms.outcome;
import static dev.heddle.programs.TcpPrograms.outcomes;
import static java.nio.channels.SelectionKey.OP_ACCEPT;
import static java.nio.channels.SelectionKey.OP_CONNECT;
import static java.nio.channels.SelectionKey.OP_READ;
import static java.nio.channels.SelectionKey.OP_WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.jvm.testing.Rewritten;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Programs for socket channels and selectors have the same results on the real and on the simulated JDK. */
@ExtendWith(Rewritten.class)
@Tag("linux")
class SocketChannelTest {
    private static ByteBuffer oneByte() {
        return ByteBuffer.allocate(1);
    }

    @Test
    void aRefusedConnectionIsSelectedForAllOperations() {
        assertOnBoth("false; 1; 9; ConnectException: Connection refused; false; false", () -> {
            ServerSocket closed = TcpPrograms.listen();
            closed.close();
            try (Selector selector = Selector.open(); SocketChannel client = SocketChannel.open()) {
                SelectionKey key = client.configureBlocking(false).register(selector, OP_CONNECT | OP_READ);
                return outcomes(() -> client.connect(closed.getLocalSocketAddress()), selector::select, key::readyOps,
                        client::finishConnect, client::isOpen, key::isValid);
            }
        });
    }

    @Test
    void aListenerChecksItsState() throws Exception {
        assertSameOnBoth(() -> {
            ServerSocketChannel listener = ServerSocketChannel.open();
            ServerSocket view = listener.socket();
            SocketAddress unresolved = InetSocketAddress.createUnresolved("nowhere", 1);
            return outcomes(listener::accept, view::accept, view::getLocalPort, view::getReuseAddress,
                    () -> listener.bind(unresolved), () -> done(() -> view.bind(unresolved)),
                    () -> listener.bind(anyPort()).socket().isBound(), () -> view.getInetAddress().getHostAddress(),
                    () -> listener.bind(anyPort()), () -> done(() -> view.bind(anyPort())),
                    () -> done(() -> view.setSoTimeout(1)), view::accept, () -> done(() -> view.setSoTimeout(0)),
                    () -> listener.configureBlocking(false).isBlocking(), listener::accept, view::accept,
                    () -> done(view::close), listener::accept, listener::getLocalAddress,
                    () -> listener.bind(anyPort()), view::isBound);
        });
    }

    @Test
    void optionsAreChecked() throws Exception {
        assertSameOnBoth(() -> {
            try (SocketChannel client = SocketChannel.open(); ServerSocketChannel server = ServerSocketChannel.open()) {
                return outcomes(() -> client.getOption(StandardSocketOptions.SO_REUSEPORT),
                        () -> client.getOption(StandardSocketOptions.SO_BROADCAST),
                        () -> client.setOption(StandardSocketOptions.SO_BROADCAST, true),
                        () -> client.setOption(StandardSocketOptions.SO_KEEPALIVE, null),
                        () -> client.setOption(StandardSocketOptions.SO_RCVBUF, -1),
                        () -> client.setOption(StandardSocketOptions.IP_TOS, 256),
                        () -> client.setOption(StandardSocketOptions.SO_LINGER, -5).socket().getSoLinger(),
                        () -> server.setOption(StandardSocketOptions.TCP_NODELAY, true));
            }
        });
    }

    @Test
    void aKeyStaysSelectedUntilItIsRemovedOrCancelled() throws Exception {
        assertSameOnBoth(connectedChannels((client, server) -> {
            Selector selector = Selector.open();
            Set<SelectionKey> keys = selector.keys();
            SelectionKey key = client.configureBlocking(false).register(selector, OP_WRITE);
            return outcomes(keys::size, key::readyOps, selector::select, selector::selectNow, key::readyOps,
                    () -> key.interestOps(OP_ACCEPT), () -> key.interestOps(OP_READ).readyOps(),
                    () -> server.write(oneByte()), selector::select, key::readyOps,
                    () -> selector.selectNow(ready -> ready.attach("seen")), key::attachment,
                    () -> selector.select(-1), () -> done(key::cancel), key::readyOps, keys::size,
                    () -> client.register(selector, OP_READ), selector::selectNow, keys::size, client::isRegistered,
                    () -> done(selector::close), selector::selectNow, () -> client.register(selector, OP_READ));
        }));
    }

    /** This program is only simulated, because a real thread cannot know that another one has begun to select. */
    @Test
    void aSelectionIgnoresLaterChangesOfInterest() {
        assertEquals("0; 1", transcript(() -> note(connectedChannels((client, server) -> {
            try (Selector selector = Selector.open()) {
                SelectionKey key = client.configureBlocking(false).register(selector, 0);
                start("writer", () -> {
                    Thread.sleep(1_000);
                    key.interestOps(OP_READ);
                    server.write(oneByte());
                });
                return outcomes(() -> selector.select(5_000), selector::selectNow);
            }
        }).call())));
    }

    @Test
    void anInterruptClosesAChannelEvenIfItIsReady() {
        assertOnBoth("1; ClosedByInterruptException; true; false", connectedChannels((client, server) -> {
            server.configureBlocking(false);
            Thread.currentThread().interrupt();
            return outcomes(() -> server.write(oneByte()), () -> client.write(oneByte()), Thread::interrupted,
                    client::isOpen);
        }));
    }

    @Test
    void theStreamsOfAChannelTimeOutAndCanBeInterrupted() {
        assertOnBoth("SocketTimeoutException: Read timed out; done; ClosedByInterruptException; true",
                connectedChannels((client, server) -> {
                    client.socket().setSoTimeout(1);
                    var input = client.socket().getInputStream();
                    return outcomes(input::read, () -> done(Thread.currentThread()::interrupt), input::read,
                            Thread::interrupted);
                }));
    }

    @Test
    void closingAStreamClosesItsChannel() {
        assertOnBoth("false -1", connectedChannels((client, server) -> {
            client.socket().getOutputStream().close();
            return client.isOpen() + " " + server.read(oneByte());
        }));
    }

    @Test
    void aShutdownEndsAWriteOfAnotherThread() {
        assertOnBoth("AsynchronousCloseException", connectedChannels((client, server) -> {
            FutureTask<String> writes = new FutureTask<>(() -> outcome(() -> {
                while (true) {
                    client.write(ByteBuffer.allocate(1 << 16));
                }
            }));
            start("writer", writes::run);
            server.read(oneByte());
            client.shutdownOutput();
            return writes.get();
        }));
    }

    @Test
    void aWriteReportsAResetOnce() throws Exception {
        assertSameOnBoth(connectedChannels((client, server) -> {
            try (Selector selector = Selector.open()) {
                client.configureBlocking(false).register(selector, OP_READ);
                server.setOption(StandardSocketOptions.SO_LINGER, 0).close();
                return outcomes(selector::select, () -> client.write(oneByte()), () -> client.write(oneByte()));
            }
        }));
    }
}
