package dev.heddle.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

/** Ordinary tests with sockets, of which one expects a write to arrive in one piece. */
class Greetings {
    private static final byte[] GREETING = {1, 2, 3, 4, 5, 6, 7, 8};

    private interface Reader {
        int count(InputStream in) throws IOException;
    }

    private static void greet(Reader reader) throws IOException {
        try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var client = new Socket(listener.getInetAddress(), listener.getLocalPort());
                var server = listener.accept()) {
            for (int i = 0; i < 5; i++) {
                client.getOutputStream().write(GREETING);
                assertEquals(GREETING.length, reader.count(server.getInputStream()));
            }
        }
    }

    @Test
    void readsOnce() throws IOException {
        greet(in -> in.read(new byte[GREETING.length]));
    }

    @Test
    void readsFully() throws IOException {
        greet(in -> in.readNBytes(GREETING.length).length);
    }
}
