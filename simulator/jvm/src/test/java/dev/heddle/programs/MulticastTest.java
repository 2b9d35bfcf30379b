package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.programs.TcpPrograms.anyPort;
import static dev.heddle.programs.TcpPrograms.assertOnBoth;
import static dev.heddle.programs.TcpPrograms.done;
import static dev.heddle.programs.TcpPrograms.outcomes;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.MembershipKey;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Multicast and broadcast. The programs for one machine also run on real sockets, on the loopback interface. */
@ExtendWith(Rewritten.class)
@Tag("linux")
class MulticastTest {
    private static final String GROUP = "239.1.2.3";
    private static final int PORT = 7600;
    private static final int PATIENCE_MILLIS = 60_000;

    private static NetworkInterface loopback() throws IOException {
        return NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress());
    }

    private static void send(DatagramSocket socket, String text, String host, int port) throws IOException {
        socket.send(new DatagramPacket(text.getBytes(US_ASCII), text.length(), new InetSocketAddress(host, port)));
    }

    private static String receive(DatagramSocket socket) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[20], 20);
        socket.setSoTimeout(PATIENCE_MILLIS);
        socket.receive(packet);
        return new String(packet.getData(), 0, packet.getLength(), US_ASCII);
    }

    /** Lets three nodes send their names to an address in second 2. Returns the names that each node receives. */
    private static String exchange(Callable<DatagramSocket> open, String address, String... events) {
        return new Simulation(3, () -> {
            String self = SimulatedProcess.current().node().name();
            Set<String> heard = new TreeSet<>();
            try (DatagramSocket socket = open.call()) {
                Thread.sleep(2_000);
                send(socket, self, address, PORT);
                while (true) {
                    heard.add(receive(socket));
                }
            } catch (SocketTimeoutException silence) {
                note(self + heard);
            }
        }).with(events).transcripts(1).get(0).lines().sorted().collect(Collectors.joining(" "));
    }

    private static MulticastSocket member() throws IOException {
        MulticastSocket socket = new MulticastSocket(PORT);
        socket.joinGroup(new InetSocketAddress(GROUP, 0), null);
        return socket;
    }

    @Test
    void eachMemberGetsACopy() {
        assertEquals("n1[n1, n2, n3] n2[n1, n2, n3] n3[n1, n2, n3]", exchange(MulticastTest::member, GROUP));
        assertEquals("n1[] n2[] n3[]", exchange(MulticastTest::member, "239.9.9.9"));
    }

    @Test
    void faultsAffectEachCopySeparately() {
        assertEquals("n1[n1, n2] n2[n2, n3] n3[n1, n2, n3]",
                exchange(MulticastTest::member, GROUP, "at 1s cut n1 -> n2", "at 1s lose-datagram n3 -> n1"));
    }

    @Test
    @SuppressWarnings("deprecation")
    void aSenderCanExcludeItsOwnMachine() {
        assertEquals("n1[n2, n3] n2[n1, n3] n3[n1, n2]", exchange(() -> {
            MulticastSocket socket = member();
            socket.setLoopbackMode(true);
            return socket;
        }, GROUP));
    }

    @Test
    void aChannelFiltersItsSources() {
        assertEquals("n1[n2] n2[n1, n3] n3[n1, n3]", exchange(() -> {
            DatagramChannel channel = DatagramChannel.open().bind(new InetSocketAddress(PORT));
            NetworkInterface device = NetworkInterface.getByName("eth0");
            if (SimulatedProcess.current().node().index() == 0) {
                channel.join(InetAddress.getByName(GROUP), device, InetAddress.getByName("n2"));
            } else {
                channel.join(InetAddress.getByName(GROUP), device).block(InetAddress.getByName("n2"));
            }
            return channel.socket();
        }, GROUP));
    }

    @Test
    void aBroadcastReachesEveryNode() {
        assertEquals("n1[n1, n2, n3] n2[n2, n3] n3[n1, n2, n3]",
                exchange(() -> new DatagramSocket(PORT), "255.255.255.255", "at 1s cut n1 -> n2"));
    }

    @Test
    void theNodesInterfaceSupportsMulticastAndBroadcast() {
        assertEquals("true /10.255.255.255", Simulation.transcript(() -> {
            NetworkInterface device = NetworkInterface.getByName("eth0");
            note(device.supportsMulticast() + " " + device.getInterfaceAddresses().get(0).getBroadcast());
        }));
    }

    @Test
    void membersShareAPortUntilTheyLeave() {
        assertOnBoth("first first second direct", () -> {
            InetSocketAddress group = new InetSocketAddress(GROUP, 0);
            try (var leaving = new MulticastSocket(0);
                    var staying = new MulticastSocket(new InetSocketAddress(GROUP, leaving.getLocalPort()));
                    var sender = new MulticastSocket(anyPort())) {
                leaving.joinGroup(group, loopback());
                staying.joinGroup(group, loopback());
                sender.setNetworkInterface(loopback());
                send(sender, "first", GROUP, leaving.getLocalPort());
                String seen = receive(leaving) + " " + receive(staying);
                leaving.leaveGroup(group, loopback());
                send(sender, "second", GROUP, leaving.getLocalPort());
                send(sender, "direct", "127.0.0.1", leaving.getLocalPort());
                return seen + " " + receive(staying) + " " + receive(leaving);
            }
        });
    }

    @Test
    @SuppressWarnings("deprecation")
    void aSocketRejectsAWrongMembershipAndRemembersItsInterface() {
        assertOnBoth("SocketException: Not a member of group; done; SocketException: Already a member of group;"
                + " true; done; lo; false", () -> {
                    InetSocketAddress group = new InetSocketAddress(GROUP, 0);
                    try (var socket = new MulticastSocket(0)) {
                        return outcomes(() -> done(() -> socket.leaveGroup(group, loopback())),
                                () -> done(() -> socket.joinGroup(group, loopback())),
                                () -> done(() -> socket.joinGroup(group, loopback())),
                                () -> socket.getInterface().isAnyLocalAddress(),
                                () -> done(() -> socket.setInterface(InetAddress.getLoopbackAddress())),
                                () -> socket.getNetworkInterface().getName(), socket::getLoopbackMode);
                    }
                });
    }

    @Test
    void aChannelHasOneKeyForEachMembership() {
        assertOnBoth("true; IllegalStateException: Already have source-specific membership;"
                + " IllegalArgumentException: Group not a multicast address; true; done; false", () -> {
                    InetAddress group = InetAddress.getByName(GROUP);
                    InetAddress own = InetAddress.getLoopbackAddress();
                    try (var channel = DatagramChannel.open(StandardProtocolFamily.INET)) {
                        MembershipKey key = channel.join(group, loopback());
                        return outcomes(() -> channel.join(group, loopback()) == key,
                                () -> channel.join(group, loopback(), own), () -> channel.join(own, loopback()),
                                key::isValid, () -> done(key.channel()::close), key::isValid);
                    }
                });
    }

    @Test
    void onlyASocketMayBroadcastByDefault() {
        assertOnBoth("true; BindException: Permission denied; 1", () -> {
            InetSocketAddress all = new InetSocketAddress("127.255.255.255", PORT);
            try (var socket = new DatagramSocket(); var channel = DatagramChannel.open(StandardProtocolFamily.INET)) {
                return outcomes(socket::getBroadcast, () -> channel.send(ByteBuffer.allocate(1), all),
                        () -> channel.setOption(StandardSocketOptions.SO_BROADCAST, true)
                                .send(ByteBuffer.allocate(1), all));
            }
        });
    }
}
