package dev.heddle.conformance.akka.semantics;

import akka.actor.ActorRef;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.Tcp;
import akka.util.ByteString;
import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;
import dev.heddle.conformance.akka.Reactions;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** The behavior of TCP connections, and the limits of remoting. */
final class Connections {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private Connections() {}

    /** The server replies after the client has closed its half of the connection. */
    @Allows("3")
    static Object halfClose(Host host) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, LOOPBACK);
                Socket client = new Socket(LOOPBACK, server.getLocalPort()); Socket accepted = server.accept()) {
            client.getOutputStream().write(new byte[3]);
            client.shutdownOutput();
            accepted.getOutputStream().write(accepted.getInputStream().readAllBytes().length);
            return client.getInputStream().read();
        }
    }

    @Allows("-1")
    static Object closeWithUnreadBytes(Host host) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, LOOPBACK);
                Socket client = new Socket(LOOPBACK, server.getLocalPort())) {
            try (Socket accepted = server.accept()) {
                client.getOutputStream().write(new byte[2]);
                accepted.getInputStream().read();
            }
            return client.getInputStream().read();
        } catch (SocketException e) {
            return e.getMessage();
        }
    }

    @Allows("SocketTimeoutException BindException ConnectException")
    static Object failures(Host host) throws Exception {
        List<String> failures = new ArrayList<>();
        int port;
        try (ServerSocket server = new ServerSocket(0, 1, LOOPBACK)) {
            port = server.getLocalPort();
            server.setSoTimeout(10);
            failures.add(failureOf(server::accept));
            failures.add(failureOf(() -> new ServerSocket(port, 1, LOOPBACK)));
        }
        failures.add(failureOf(() -> new Socket(LOOPBACK, port)));
        return String.join(" ", failures);
    }

    private static String failureOf(Callable<Closeable> opens) throws Exception {
        try {
            opens.call().close();
            return "none";
        } catch (IOException e) {
            return e.getClass().getSimpleName();
        }
    }

    /** The data does not fit in the connection's buffers, so both sides have to wait for each other. */
    @Allows(value = "1000000", needsOwnSystem = true)
    static Object streamEcho(Host host) throws Exception {
        Tcp tcp = Tcp.get(host.system());
        Tcp.ServerBinding binding = Reactions.await(tcp.bind("127.0.0.1", 0)
                .to(Sink.foreach(connection -> connection.handleWith(Flow.create(), host.system())))
                .run(host.system()));
        return Reactions.await(Source.repeat(ByteString.fromArray(new byte[100_000])).take(10)
                .via(tcp.outgoingConnection("127.0.0.1", binding.localAddress().getPort()))
                .runFold(0, (sum, bytes) -> sum + bytes.size(), host.system()));
    }

    @Allows(value = "small", nodes = 2, throwsOnPurpose = true)
    static Object oversizedMessageIsDropped(Host host) throws Exception {
        Events events = new Events();
        if (host.number() == 2) {
            host.actor("receiver", (context, message) -> events.add(message instanceof String ? message : "large"));
            return events.next();
        }
        ActorRef receiver = host.find(2, "receiver");
        Reactions.tell(receiver, new byte[300_000]);
        Reactions.tell(receiver, "small");
        return null;
    }
}
