package dev.heddle.jvm.net;

import static java.net.StandardSocketOptions.IP_MULTICAST_LOOP;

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
import java.util.stream.Stream;

/**
 * The UDP ports of one execution. A datagram arrives or is lost, and its sender never learns which.
 *
 * <p>All nodes are on one subnet. A multicast or broadcast datagram becomes one packet for each node that listens, so
 * a fault can keep it from some nodes while others receive it.
 */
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

    /** Returns true if a socket cannot be bound to an address, because another socket on its node has it. */
    boolean isInUse(DatagramState socket, InetSocketAddress address) {
        return sockets.stream().anyMatch(other -> other.host.node() == socket.host.node() && other.overlaps(address)
                && !other.sharesPortWith(socket));
    }

    /** Returns the socket that gets a unicast datagram. As on Linux, that is the latest of the best matches. */
    private Optional<DatagramState> receiverAt(Node node, InetSocketAddress to) {
        Comparator<DatagramState> byMatch = Comparator.comparing((DatagramState socket) -> socket.bound.equals(to))
                .thenComparing(socket -> socket.bound.getAddress().isAnyLocalAddress());
        return sockets.stream().filter(socket -> socket.host.node() == node && socket.takesUnicastAt(to.getPort()))
                .reduce((earlier, later) -> byMatch.compare(earlier, later) > 0 ? earlier : later);
    }

    /** Sends bytes from a bound socket. */
    void send(DatagramState socket, InetSocketAddress to, byte[] data) {
        InetAddress source = sourceAddress(socket.host.node(), to);
        Datagram datagram = new Datagram(new InetSocketAddress(source, socket.bound.getPort()), data);
        port.remark(Protocol.UDP.remark());
        if (isForMany(to.getAddress())) {
            sendToMany(socket, to, datagram);
        } else {
            sendToOne(socket, to, datagram);
        }
    }

    private void sendToMany(DatagramState socket, InetSocketAddress to, Datagram datagram) {
        Node from = socket.host.node();
        boolean loopsBack = !to.getAddress().isMulticastAddress() || socket.options.get(IP_MULTICAST_LOOP);
        List<Node> nodes = listeners(to, datagram).map(listener -> listener.host.node()).distinct()
                .filter(node -> node != from || loopsBack).toList();
        remarkOn(nodes.isEmpty() ? Remark.Topic.SOUGHT : Remark.Topic.SEEN, to);
        for (Node node : nodes) {
            if (node != from) {
                from.host().reachPeer();
            }
            transmit(from, node, datagram, () -> listeners(to, datagram)
                    .filter(listener -> listener.host.node() == node).forEach(listener -> listener.add(datagram)));
        }
    }

    private Stream<DatagramState> listeners(InetSocketAddress to, Datagram datagram) {
        return sockets.stream().filter(socket -> socket.listensTo(to, datagram.source().getAddress()));
    }

    private void sendToOne(DatagramState socket, InetSocketAddress to, Datagram datagram) {
        Node from = socket.host.node();
        Node node = destination(from, to);
        Runnable arrives = () -> receiverAt(node, to).ifPresent(receiver -> receiver.add(datagram));
        if (node != null && node != from) {
            from.host().reachPeer();
        }
        if (node == null && to.getPort() == NameServer.PORT) {
            new NameServer(port, hosts, from).answer(datagram.data(), reply -> socket.add(new Datagram(to, reply)));
        } else if (node == null) {
            remarkOn(Remark.Topic.SOUGHT, to);
        } else if (!port.impairments().reach(from, node) || !hosts.isVacated(to.getAddress())) {
            remarkOn(Remark.Topic.SEEN, to);
            transmit(from, node, datagram, arrives);
        }
    }

    private void transmit(Node from, Node to, Datagram datagram, Runnable arrives) {
        if (port.impairments().reach(from, to)) {
            port.send(new InFlight(from, to, datagram.data().length, arrives));
        } else {
            arrives.run();
        }
    }

    /** Returns true for a multicast or broadcast address. */
    static boolean isForMany(InetAddress address) {
        return address.isMulticastAddress() || Hosts.isBroadcast(address);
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
                .filter(socket -> isLocal(to) && socket.takesUnicastAt(to.getPort()))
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
