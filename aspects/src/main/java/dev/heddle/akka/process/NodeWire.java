package dev.heddle.akka.process;

import akka.actor.ActorPath;
import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.remote.RemoteActorRefProvider;
import akka.remote.WireFormats.SerializedMessage;
import dev.heddle.akka.cluster.SimulatedTransport;
import dev.heddle.akka.text.Texts;
import dev.heddle.akka.timer.EnvironmentTimer;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.world.Endpoint;
import dev.heddle.harness.world.Message;
import dev.heddle.harness.world.Node;
import dev.heddle.jvm.SimulatedProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** The network as one process sees it. */
final class NodeWire implements SimulatedTransport.Wire {
    /** The time after which Artery tries again to reach a node that was not listening. */
    private static final long HANDSHAKE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final String USER = "/user";

    private final Machine machine;
    private final SimulatedProcess process;
    private final Texts texts;
    private final Function<Node, NodeWire> peers;
    /** The messages that arrived while the process was starting. Artery would buffer them at their senders. */
    private final List<Consumer<SimulatedTransport>> early = new ArrayList<>();
    private final InboundLanes lanes;
    private SimulatedTransport transport;
    private boolean listening;

    /** @param peers returns the wire of a node's running process, or null */
    NodeWire(Machine machine, SimulatedProcess process, Texts texts, Function<Node, NodeWire> peers) {
        this.machine = machine;
        this.process = process;
        this.texts = texts;
        this.peers = peers;
        lanes = new InboundLanes(process);
    }

    /** Creates the transport. Called while the actor system starts. */
    SimulatedTransport connect(Object system, Object provider) {
        transport = new SimulatedTransport((ExtendedActorSystem) system, (RemoteActorRefProvider) provider, this);
        return transport;
    }

    /** Returns the transport, or null before the actor system starts. */
    SimulatedTransport transport() {
        return transport;
    }

    /** Called when the actor system has started. Early messages wait for Artery's next handshake. */
    void systemStarted() {
        listening = early.isEmpty();
        if (!listening) {
            long due = process.jvm().port().nowNanos() + HANDSHAKE_NANOS;
            process.jvm().port().arm(new EnvironmentTimer(
                    machine.node, "handshake", due, () -> process.run(machine.node.endpoint(), this::listen)));
        }
    }

    /** Passes on the early messages, and all later ones as they arrive. */
    void listen() {
        while (!early.isEmpty()) {
            early.remove(0).accept(transport);
        }
        listening = true;
    }

    @Override
    public Address address() {
        return machine.addresses.of(machine.node);
    }

    @Override
    public SimulatedTransport at(Address other) {
        NodeWire peer = peer(other);
        return peer == null ? null : peer.transport;
    }

    private NodeWire peer(Address address) {
        Node node = machine.addresses.at(address);
        return node == null ? null : peers.apply(node);
    }

    @Override
    public void send(ActorPath to, Object message, boolean lossless, Consumer<SimulatedTransport> arrives) {
        NodeWire receiver = peer(to.address());
        if (receiver != null) {
            Endpoint lane = lossless ? null : receiver.laneOf(to);
            Message sent = new RemoteMessage(machine.node.endpoint(), receiver.machine.node.endpoint(),
                    new RemoteMessage.Content(message, texts, lossless),
                    arrived -> receiver.receive(arrives, lane, arrived));
            if (lane != null) {
                receiver.lanes.expect(sent);
            }
            process.jvm().port().send(sent);
        }
    }

    /** Returns the endpoint of the actor at a path below {@code /user}, or null for any other path. */
    private Endpoint laneOf(ActorPath recipient) {
        String path = recipient.toStringWithoutAddress();
        return (path + "/").startsWith(USER + "/")
                ? process.jvm().port().endpoint(machine.node, machine.node.name() + path.substring(USER.length()))
                : null;
    }

    private void receive(Consumer<SimulatedTransport> arrives, Endpoint lane, Message arrived) {
        if (listening) {
            lanes.arrive(lane, arrived, () -> arrives.accept(transport));
        } else {
            early.add(arrives);
        }
    }

    @Override
    public Map<String, SerializedMessage> durableData(String store) {
        return machine.durableData.computeIfAbsent(store, name -> new TreeMap<>());
    }

    @Override
    public void failed(Throwable cause) {
        process.jvm().port().failed(new Failure(machine.node.index(), machine.node.name(), cause));
    }
}
