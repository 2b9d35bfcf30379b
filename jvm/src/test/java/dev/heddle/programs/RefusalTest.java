package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.story;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation.Program;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.FileSystems;
import java.util.List;
import java.util.Scanner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Code that would reach beyond the simulation is refused, with its place. */
@ExtendWith(Rewritten.class)
class RefusalTest {
    private static final String SOCKET = "opened a socket, which Heddle does not simulate";

    private static void assertRefused(String what, Program program) {
        String story = story(() -> {
            try {
                program.run();
            } catch (Throwable swallowed) {
                note("caught " + swallowed);
            }
            note("went on");
        });
        assertEquals("refused: n1 " + what + " (at RefusalTest.lambda(RefusalTest.java))",
                story.replaceAll("\\$\\w+\\$\\d+|:\\d+", ""));
    }

    @Test
    void sockets() {
        assertRefused(SOCKET, () -> new Socket("localhost", 1).close());
        assertRefused(SOCKET, () -> new ServerSocket(0).close());
        assertRefused(SOCKET, () -> new DatagramSocket().close());
        assertRefused(SOCKET, () -> InetAddress.getLoopbackAddress().isReachable(1));
    }

    @Test
    void channels() {
        assertRefused(SOCKET, () -> SocketChannel.open());
        assertRefused(SOCKET, () -> SocketChannel.open(StandardProtocolFamily.UNIX));
        assertRefused(SOCKET, () -> ServerSocketChannel.open());
        assertRefused(SOCKET, () -> DatagramChannel.open());
        assertRefused(SOCKET, () -> AsynchronousSocketChannel.open());
        assertRefused(SOCKET, () -> AsynchronousServerSocketChannel.open());
        assertRefused(SOCKET, () -> SelectorProvider.provider().openSelector());
    }

    @Test
    void httpClients() {
        assertRefused(SOCKET, () -> HttpClient.newHttpClient());
        assertRefused(SOCKET, () -> URI.create("http://localhost:1/").toURL().openStream());
    }

    @Test
    void processes() {
        assertRefused("started a process", () -> new ProcessBuilder("true").start());
        assertRefused("started a process", () -> Runtime.getRuntime().exec(new String[] {"true"}));
        assertRefused("started a process", () -> ProcessBuilder.startPipeline(List.of(new ProcessBuilder("true"))));
    }

    @Test
    void nativeCode() {
        String what = "loaded native code, whose threads and clocks cannot be controlled";
        assertRefused(what, () -> System.loadLibrary("absent"));
        assertRefused(what, () -> System.load("/absent.so"));
    }

    @Test
    void watchingFiles() {
        assertRefused("watched files, which Heddle does not simulate",
                () -> FileSystems.getDefault().newWatchService());
    }

    @Test
    void theEndOfTheJvm() {
        assertRefused("tried to end the JVM", () -> System.exit(1));
        assertRefused("tried to end the JVM", () -> Runtime.getRuntime().halt(1));
    }

    @Test
    void noNameServerIsAsked() {
        assertEquals("127.0.0.1\nexample.org: there is no name server in a simulation", story(() -> {
            note(InetAddress.getByName("localhost").getHostAddress());
            note(assertThrows(UnknownHostException.class, () -> InetAddress.getByName("example.org")).getMessage());
        }));
    }

    @Test
    void theStandardInput() {
        assertRefused("read the standard input", () -> System.in.read());
        assertRefused("read the standard input", () -> new Scanner(System.in).nextLine());
    }

    @Test
    void threadsOutsideOfASimulationAreNotRestricted() throws IOException {
        try (Selector selector = Selector.open(); SocketChannel channel = SocketChannel.open()) {
            assertTrue(selector.isOpen() && channel.isOpen());
        }
    }
}
