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
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.FileSystems;
import java.util.List;
import java.util.Scanner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Code that would reach beyond the simulation is refused, with its place. */
@ExtendWith(Rewritten.class)
class RefusalTest {
    private static final String SOCKET =
            "opened a socket that is asynchronous or not TCP, which Heddle does not simulate";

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
    void socketsThatAreNotSimulated() {
        assertRefused(SOCKET, () -> new DatagramSocket().close());
        assertRefused(SOCKET, () -> InetAddress.getLoopbackAddress().isReachable(1));
        assertRefused(SOCKET, () -> SocketChannel.open(StandardProtocolFamily.UNIX));
        assertRefused(SOCKET, () -> DatagramChannel.open());
        assertRefused(SOCKET, () -> AsynchronousSocketChannel.open());
        assertRefused(SOCKET, () -> AsynchronousServerSocketChannel.open());
    }

    @Test
    void connectionsToServersOutside() {
        String what = "connected to localhost, where no node and no simulated service listens";
        assertRefused(what, () -> new Socket("localhost", 1).close());
        assertRefused(what, () -> URI.create("http://localhost:1/").toURL().openStream());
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
    void theEndOfTheJvm() {
        assertRefused("tried to end the JVM", () -> System.exit(1));
        assertRefused("tried to end the JVM", () -> Runtime.getRuntime().halt(1));
    }

    @Test
    void noNameServerIsAsked() {
        assertEquals("127.0.0.1\nexample.org: no simulated node or service has this name", story(() -> {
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
