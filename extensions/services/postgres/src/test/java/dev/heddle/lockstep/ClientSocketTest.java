package dev.heddle.lockstep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("linux")
class ClientSocketTest {
    private static final int PROGRAMS = 50;

    @Test
    void theServerSeesACloseAtOnceWhileAnotherWorkerStartsPrograms(@TempDir Path directory) throws Exception {
        Path address = directory.resolve("socket");
        FutureTask<Void> otherWorker = new FutureTask<>(() -> {
            for (int i = 0; i < PROGRAMS; i++) {
                new ProcessBuilder("true").start().waitFor();
            }
            return null;
        });
        int late = 0;
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(address));
            new Thread(otherWorker).start();
            while (!otherWorker.isDone()) {
                late += seesClose(server, new ClientSocket(address)) ? 0 : 1;
            }
        }
        otherWorker.get();
        assertEquals(0, late, "closes that the server did not see at once");
    }

    private static boolean seesClose(ServerSocketChannel server, ClientSocket client) throws IOException {
        try (SocketChannel accepted = server.accept()) {
            accepted.configureBlocking(false);
            client.close();
            return accepted.read(ByteBuffer.allocate(1)) < 0;
        }
    }
}
