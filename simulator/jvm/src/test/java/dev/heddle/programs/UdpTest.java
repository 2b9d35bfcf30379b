package dev.heddle.programs;

import static dev.heddle.programs.TcpPrograms.anyPort;
import static dev.heddle.programs.TcpPrograms.assertOnBoth;

import dev.heddle.jvm.testing.Rewritten;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Each program has the same result on real sockets, which use the loopback interface, and on simulated ones. */
@ExtendWith(Rewritten.class)
@Tag("linux")
class UdpTest {
    @Test
    void aDatagramKeepsItsBoundsAndIsCutToTheBuffer() {
        assertOnBoth("pin true 2", () -> {
            try (var client = new DatagramSocket(anyPort()); var server = new DatagramSocket(anyPort())) {
                client.send(new DatagramPacket("ping".getBytes(), 4, server.getLocalSocketAddress()));
                client.send(new DatagramPacket("go".getBytes(), 2, server.getLocalSocketAddress()));
                DatagramPacket first = new DatagramPacket(new byte[3], 3);
                DatagramPacket second = new DatagramPacket(new byte[3], 3);
                server.receive(first);
                server.receive(second);
                return new String(first.getData()) + " " + (first.getPort() == client.getLocalPort()) + " "
                        + second.getLength();
            }
        });
    }

    @Test
    void aConnectedSocketIgnoresOtherSenders() {
        assertOnBoth("peer", () -> {
            try (var socket = new DatagramSocket(anyPort()); var peer = new DatagramSocket(anyPort());
                    var stranger = new DatagramSocket(anyPort())) {
                socket.connect(peer.getLocalSocketAddress());
                stranger.send(new DatagramPacket("else".getBytes(), 4, socket.getLocalSocketAddress()));
                peer.send(new DatagramPacket("peer".getBytes(), 4, socket.getLocalSocketAddress()));
                DatagramPacket packet = new DatagramPacket(new byte[4], 4);
                socket.receive(packet);
                return new String(packet.getData());
            }
        });
    }

    @Test
    void waitingEndsAtTheTimeout() {
        assertOnBoth("SocketTimeoutException: Receive timed out", () -> {
            try (var socket = new DatagramSocket(anyPort())) {
                socket.setSoTimeout(20);
                socket.receive(new DatagramPacket(new byte[1], 1));
                return "received";
            }
        });
    }

    @Test
    void aSelectorSeesADatagram() {
        assertOnBoth("null 1 true 4", () -> {
            try (var client = DatagramChannel.open(); var server = DatagramChannel.open().bind(anyPort());
                    var selector = Selector.open()) {
                ByteBuffer buffer = ByteBuffer.allocate(8);
                server.configureBlocking(false).register(selector, SelectionKey.OP_READ);
                Object early = server.receive(buffer);
                client.connect(server.getLocalAddress()).write(ByteBuffer.wrap("ping".getBytes()));
                return early + " " + selector.select() + " " + server.receive(buffer).equals(client.getLocalAddress())
                        + " " + buffer.position();
            }
        });
    }
}
