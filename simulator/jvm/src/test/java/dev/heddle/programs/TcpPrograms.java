package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.jvm.testing.Simulation.Program;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The parts of programs that run on both real sockets, which use the loopback interface, and simulated ones. */
final class TcpPrograms {
    /** A program for the two ends of a connection. */
    interface Conversation<T> {
        Object between(T client, T server) throws Exception;
    }

    private TcpPrograms() {}

    static void assertOnBoth(String expected, Callable<?> program) {
        assertEquals(expected, outcome(program), "real");
        assertEquals(expected, transcript(() -> note(outcome(program))), "simulated");
    }

    /** Compares the two outcomes only with each other, for details that may differ between versions of the JDK. */
    static void assertSameOnBoth(Callable<?> program) throws Exception {
        assertEquals(String.valueOf(program.call()), transcript(() -> note(program.call())));
    }

    /** Returns the result of a program, or the class and the message of its exception. */
    static String outcome(Callable<?> program) {
        try {
            return String.valueOf(program.call());
        } catch (Exception e) {
            return e.getClass().getSimpleName() + (e.getMessage() == null ? "" : ": " + e.getMessage());
        }
    }

    /** Runs steps in order, even if some of them fail, and returns their outcomes. */
    static String outcomes(Callable<?>... steps) {
        return Stream.of(steps).map(TcpPrograms::outcome).collect(Collectors.joining("; "));
    }

    /** Runs a step that has no result. */
    static String done(Program step) throws Exception {
        step.run();
        return "done";
    }

    static InetSocketAddress anyPort() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    }

    static ServerSocket listen() throws Exception {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    static Callable<?> connected(Conversation<Socket> conversation) {
        return () -> {
            try (ServerSocket listener = listen();
                    Socket client = new Socket(listener.getInetAddress(), listener.getLocalPort());
                    Socket server = listener.accept()) {
                return conversation.between(client, server);
            }
        };
    }

    static Callable<?> connectedChannels(Conversation<SocketChannel> conversation) {
        return () -> {
            try (ServerSocketChannel listener = ServerSocketChannel.open().bind(anyPort());
                    SocketChannel client = SocketChannel.open(listener.getLocalAddress());
                    SocketChannel server = listener.accept()) {
                return conversation.between(client, server);
            }
        };
    }
}
