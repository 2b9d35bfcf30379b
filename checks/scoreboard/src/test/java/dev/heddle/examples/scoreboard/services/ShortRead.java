package dev.heddle.examples.scoreboard.services;

import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;

/** A server assumes that one read from a socket returns a whole message of 130 kB. */
final class ShortRead {
    private static final int SIZE = 130_000;
    private static final int PORT = 7000;

    private static void serve(boolean oneRead) throws IOException {
        try (ServerSocket server = new ServerSocket(PORT)) {
            while (true) {
                try (Socket socket = server.accept()) {
                    socket.getOutputStream().write(1);
                    InputStream in = socket.getInputStream();
                    int count = oneRead ? in.read(new byte[SIZE]) : in.readNBytes(SIZE).length;
                    if (count != SIZE) {
                        throw new IllegalStateException("incomplete message: read only " + count + " bytes");
                    }
                }
            }
        }
    }

    private static void send() throws InterruptedException {
        while (true) {
            Thread.sleep(200);
            try (Socket socket = new Socket("n1", PORT)) {
                socket.getInputStream().read();
                socket.getOutputStream().write(new byte[SIZE]);
            } catch (IOException notListeningYet) {
                // Ignore the failure and retry.
            }
        }
    }

    static Scenario scenario(Setup setup) {
        boolean oneRead = setup.bug("one-read", "the server reads only once");
        return Scenario.processes(2, node -> {
            if (node == 1) {
                serve(oneRead);
            } else {
                send();
            }
        }).tolerates(Fault.DELAY, Fault.PAUSE).runsFor(Duration.ofSeconds(5));
    }
}
