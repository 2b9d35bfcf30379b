package dev.heddle.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.UsageException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandshakeTest {
    private static final String SECRET = "0123456789abcdef";
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final List<String> notes = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void close() {
        threads.shutdownNow();
    }

    /** Runs both sides, and returns the number of those that have accepted the other. */
    private int accepting(Socket caller, String callersSecret, Socket listener) throws Exception {
        int accepting = 0;
        for (Future<Object> side : threads.invokeAll(List.<Callable<Object>>of(() -> {
            new Handshake(callersSecret, notes::add).onConnect(caller);
            return null;
        }, () -> {
            new Handshake(SECRET, notes::add).onAccept(listener);
            return null;
        }))) {
            try {
                side.get();
                accepting++;
            } catch (ExecutionException refused) {
                assertTrue(notes.contains(refused.getCause().getMessage()), refused::toString);
            }
        }
        return accepting;
    }

    @ParameterizedTest
    @CsvSource({SECRET + ", 2", "0123456789abcdeF, 0"})
    void bothSidesNeedTheSameSecret(String secret, int accepting) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, LOOPBACK);
                Socket caller = new Socket(LOOPBACK, server.getLocalPort());
                Socket listener = server.accept()) {
            assertEquals(accepting, accepting(caller, secret, listener));
        }
    }

    @Test
    void aProofCannotBeRelayed() throws Exception {
        try (ServerSocket member = new ServerSocket(0, 1, LOOPBACK);
                ServerSocket stranger = new ServerSocket(0, 1, LOOPBACK);
                Socket caller = new Socket(LOOPBACK, stranger.getLocalPort());
                Socket in = stranger.accept();
                Socket out = new Socket(LOOPBACK, member.getLocalPort());
                Socket listener = member.accept()) {
            List<Future<Long>> relays = List.of(
                    threads.submit(() -> in.getInputStream().transferTo(out.getOutputStream())),
                    threads.submit(() -> out.getInputStream().transferTo(in.getOutputStream())));
            assertEquals(0, accepting(caller, SECRET, listener));
            relays.forEach(relay -> relay.cancel(true));
        }
    }

    @Test
    void aMissingOrShortSecretIsRefused() {
        assertThrows(UsageException.class, () -> new Handshake(null, notes::add));
        assertThrows(UsageException.class, () -> new Handshake("hunter2", notes::add));
    }
}
