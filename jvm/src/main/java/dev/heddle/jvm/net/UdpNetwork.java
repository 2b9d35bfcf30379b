package dev.heddle.jvm.net;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.coverage.NetworkBehavior.Protocol;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Packet;
import dev.heddle.harness.world.host.Impairment;
import dev.heddle.harness.world.log.Note;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The UDP ports of one execution. A datagram arrives or is lost, and its sender never learns which. */
final class UdpNetwork {
    /** A datagram as seen by its receiver. */
    record Datagram(InetSocketAddress source, byte[] data) {}

    private final Port port;
    private final Hosts hosts;
    private final List<DatagramState> sockets = new ArrayList<>();

    UdpNetwork(Port port, Hosts hosts) {
        this.port = port;
        this.hosts = hosts;
    }

    void reset() {
        sockets.clear();
    }

    void crashed(Node node) {
        sockets.removeIf(socket -> socket.host.node() == node);
    }

    void add(DatagramState socket) {
        sockets.add(socket);
    }

    void remove(DatagramState socket) {
        sockets.remove(socket);
    }

    Optional<DatagramState> socketAt(Node node, int portNumber) {
        return sockets.stream().filter(socket -> socket.host.node() == node && socket.bound.getPort() == portNumber)
                .findFirst();
    }

    /** Sends bytes from a bound socket. */
    void send(DatagramState socket, InetSocketAddress to, byte[] data) {
        Node from = socket.host.node();
        Node node = destination(from, to);
        Datagram datagram = new Datagram(new InetSocketAddress(sourceAddress(from, to), socket.bound.getPort()), data);
        Runnable arrives = () -> socketAt(node, to.getPort()).ifPresent(receiver -> receiver.add(datagram));
        port.remark(Protocol.UDP.remark());
        if (node != null && node != from) {
            from.host().reachPeer();
        }
        if (node == null && to.getPort() == NameServer.PORT) {
            new NameServer(port, hosts, from).answer(data, reply -> socket.add(new Datagram(to, reply)));
        } else if (node == null) {
            remarkOn(Remark.Topic.SOUGHT, to);
        } else if (!port.impairments().reach(from, node)) {
            remarkOn(Remark.Topic.SEEN, to);
            arrives.run();
        } else if (!hosts.isVacated(to.getAddress())) {
            remarkOn(Remark.Topic.SEEN, to);
            port.send(new InFlight(from, node, data.length, arrives));
        }
    }

    InetAddress sourceAddress(Node from, InetSocketAddress to) {
        return isLocal(to) ? InetAddress.getLoopbackAddress() : hosts.addressOf(from);
    }

    private void remarkOn(Remark.Topic topic, InetSocketAddress to) {
        port.remark(new Remark(topic, "datagrams sent to port " + to.getPort() + ", where no node is listening"));
    }

    static boolean isLocal(InetSocketAddress address) {
        return address.getAddress().isLoopbackAddress() || address.getAddress().isAnyLocalAddress();
    }

    /** Returns the node at an address, or null. As with TCP, a loopback address also reaches the other nodes. */
    private Node destination(Node from, InetSocketAddress to) {
        return hosts.nodeAt(to.getAddress()).or(() -> sockets.stream()
                .filter(socket -> isLocal(to) && socket.bound.getPort() == to.getPort())
                .map(socket -> socket.host.node()).min(Comparator.comparing(node -> node != from))).orElse(null);
    }

    private final class InFlight extends Packet {
        private final int length;
        private final Runnable arrives;

        InFlight(Node from, Node to, int length, Runnable arrives) {
            super(port.endpoint(from, from.name() + "/udp"), to.endpoint());
            this.length = length;
            this.arrives = arrives;
        }

        @Override
        public int length() {
            return length;
        }

        @Override
        public boolean isSubjectTo(Impairment impairment) {
            return impairment == Impairment.LOSE_DATAGRAM;
        }

        @Override
        protected void perform() {
            if (port.impairments().arriving(this) == null) {
                arrives.run();
            } else {
                port.log().notes().add(Note.Kind.FAILED_CALL, Clause.NONE, "");
            }
        }

        @Override
        protected Message copy() {
            return new InFlight(source(), destination(), length, arrives);
        }

        @Override
        public boolean isInternal() {
            return true;
        }

        @Override
        protected String describe() {
            return "datagram";
        }
    }
}
