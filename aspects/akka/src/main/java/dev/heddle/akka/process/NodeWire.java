package dev.heddle.akka.process;

import akka.actor.ActorPath;
import akka.actor.ExtendedActorSystem;
import akka.remote.RemoteActorRefProvider;
import dev.heddle.akka.internal.Conversions;
import dev.heddle.akka.text.Texts;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.EnvironmentTimer;
import dev.heddle.harness.world.delivery.Harm;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.NamedTask;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.jvm.process.ExpectedPeers;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.system.cluster.InboundPath;
import dev.heddle.system.cluster.NodeAddresses;
import dev.heddle.system.cluster.ProcessWire;
import dev.heddle.system.cluster.RemoteSystem;
import dev.heddle.system.cluster.SystemAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** The network between actor systems, as one process sees it. */
final class NodeWire implements ProcessWire {

    /** The delay before Artery retries a system that was not listening. */
    private static final long HANDSHAKE_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** The length of time that Artery keeps messages for an address with no listener. */
    private static final long GIVE_UP_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final SimulatedProcess process;
    private final Node node;
    private final Port port;
    private final NodeAddresses addresses;
    private final Texts texts;
    private final Function<Node, ProcessWire> peers;
    private final InboundLanes lanes;
    private final Map<SystemAddress, SystemWire> systems = new LinkedHashMap<>();

    /** @param peers returns the wire of a node's running process, or null */
    NodeWire(SimulatedProcess process, NodeAddresses addresses, Texts texts, Function<Node, ProcessWire> peers) {
        this.process = process;
        this.addresses = addresses;
        this.texts = texts;
        this.peers = peers;
        node = process.node();
        port = process.jvm().port();
        lanes = new InboundLanes(process);
    }

    /** Returns the transport of an actor system that is starting. */
    Object connect(ExtendedActorSystem system, Object provider) {
        RemotingSettings settings = new RemotingSettings(system.settings().config());
        SystemAddress address = addresses.bind(node, settings.address(system.name()));
        if (systems.values().stream().anyMatch(other -> other.isOpen() && other.address.host().equals(address.host())
                && other.address.port() == address.port())) {
            throw SimulatedTransport.cannotBind(address);
        }
        SystemWire wire = at(address);
        if (wire.transport != null) {
            List<Consumer<RemoteSystem>> kept = systems.remove(address).early;
            wire = at(address);
            wire.early.addAll(kept);
        }
        port.remark(Remark.ofUsed(Replacement.REMOTING));
        wire.settings = settings;
        wire.laneChoice = new LaneChoice(settings);
        wire.transport = new SimulatedTransport(system, (RemoteActorRefProvider) provider, wire);
        return wire.transport;
    }

    /** Returns true if a running actor system has the simulated transport. */
    boolean hasOpenSystem() {
        return systems.values().stream().anyMatch(SystemWire::isOpen);
    }

    private SystemWire at(SystemAddress address) {
        return systems.computeIfAbsent(address, SystemWire::new);
    }

    @Override
    public RemoteSystem systemAt(SystemAddress address) {
        return at(address).transport;
    }

    @Override
    public void expect(Message sent) {
        lanes.expect(sent);
    }

    @Override
    public void receive(SystemAddress to, Consumer<RemoteSystem> arrives, InboundPath path, Message arrived) {
        at(to).receive(arrives, path, arrived);
    }

    /** Returns the transport of the actor system with the given provider, or null if it has none. */
    Object transport(Object provider) {
        for (SystemWire wire : systems.values()) {
            if (wire.transport != null && wire.transport.provider() == provider) {
                return wire.transport;
            }
        }
        return null;
    }

    /** Called when an actor system has started. Early messages wait for Artery's next handshake. */
    void systemStarted(SystemAddress address) {
        SystemWire wire = systems.get(address);
        if (wire != null && wire.early.isEmpty()) {
            wire.listen();
        } else if (wire != null) {
            port.arm(new EnvironmentTimer(node, "handshake", port.nowNanos() + HANDSHAKE_NANOS,
                    () -> process.run(node.endpoint(), wire::listen)));
        }
    }

    /** Called when the main method has returned. Delivers the early messages. */
    void listen() {
        List.copyOf(systems.values()).stream().filter(wire -> wire.transport != null).forEach(SystemWire::listen);
    }

    /** The connections of one actor system. */
    private final class SystemWire implements SimulatedTransport.Wire {

        private final SystemAddress address;
        /** The messages that arrived while the system was starting. Artery would buffer them on the sending side. */
        private final List<Consumer<RemoteSystem>> early = new ArrayList<>();
        private RemotingSettings settings;
        private LaneChoice laneChoice;
        private SimulatedTransport transport;
        private boolean listening;
        /** True while the early messages are being delivered. A deserializer may suspend their delivery. */
        private boolean catchingUp;

        SystemWire(SystemAddress address) {
            this.address = address;
        }

        /**
         * Returns true while the system occupies its port. A system that terminates right after starting may never shut
         * its transport down, but it frees the port.
         */
        boolean isOpen() {
            return transport != null && !transport.isClosed() && !transport.system().whenTerminated().isCompleted();
        }

        void listen() {
            if (catchingUp) {
                return;
            }
            catchingUp = true;
            try {
                while (!early.isEmpty()) {
                    early.remove(0).accept(transport);
                }
            } finally {
                catchingUp = false;
            }
            listening = true;
        }

        @Override
        public SystemAddress address() {
            return address;
        }

        private ProcessWire peer(SystemAddress other) {
            return addresses.at(other) == null ? null : peers.apply(addresses.at(other));
        }

        @Override
        public RemoteSystem at(SystemAddress other) {
            ProcessWire peer = peer(other);
            return peer == null ? null : peer.systemAt(other);
        }

        @Override
        public void send(ActorPath to, Object message, Route route, Consumer<RemoteSystem> arrives) {
            SystemAddress target = Conversions.shared(to.address());
            Node owner = addresses.at(target);
            ProcessWire receiver = peer(target);
            if (receiver != null) {
                RemoteSystem system = receiver.systemAt(target);
                // A system that has yet to start is taken to have the default lanes.
                boolean hasLanes = system == null || system.hasSeveralInboundLanes();
                Endpoint lane = laneChoice.laneOf(to, route, hasLanes)
                        .map(name -> port.endpoint(owner, owner.name() + name)).orElse(null);
                InboundPath path = new InboundPath(lane, route.isControl());
                // Each system in a process has its own connection.
                String connection = (receiver == NodeWire.this ? "/connection-" + address.port() : "")
                        + (route == Route.CONTROL ? "/control" : "");
                Endpoint from =
                        connection.isEmpty() ? node.endpoint() : port.endpoint(node, node.name() + connection);
                Message sent = new RemoteMessage(from, owner.endpoint(),
                        new RemoteMessage.Content(message, texts, route.isLossless()),
                        arrived -> receiver.receive(target, arrives, path, arrived));
                if (lane != null) {
                    receiver.expect(sent);
                }
                port.send(sent);
            } else if (owner == null) {
                keep(target, () -> send(to, message, route, arrives));
            } else if (port.marks().isMarked(owner)) {
                // A fault has taken the receiver down.
                port.marks().add(node, Harm.LOSS);
            }
        }

        /**
         * Holds a message until a node claims its address. An address that stays unclaimed is reported unless it is a
         * seed address, because a cluster may have fewer nodes than seeds.
         */
        private void keep(SystemAddress unknown, Runnable send) {
            long deadline = giveUpNanos(unknown);
            addresses.whenClaimed(unknown, () -> {
                if (process.isAlive() && isOpen() && port.nowNanos() <= deadline) {
                    send.run();
                }
            });
            if (process.hasPeers() && !settings.seedNodes().contains(unknown)) {
                ExpectedPeers.of(process).expect("sent a message to " + unknown + ", but no node has that address",
                        () -> addresses.at(unknown) != null
                                || process.jvm().tcp().wasBound(unknown.port()));
            }
        }

        /** Returns the time at which a message sent now expires if no system is listening at the address. */
        private long giveUpNanos(SystemAddress unknown) {
            if (process.hasPeers()) {
                return port.nowNanos() + GIVE_UP_NANOS;
            }
            // A system with a different name accepts the connection, but never responds to the handshake.
            boolean accepted = systems.values().stream()
                    .anyMatch(other -> other.isOpen() && other.address.port() == unknown.port());
            return port.nowNanos() + (accepted ? settings.handshakeTimeout() : settings.reconnectTimeout()).toNanos();
        }

        @Override
        public void ifUnreachable(SystemAddress other, Runnable code) {
            if (!process.hasPeers() && addresses.at(other) == null) {
                port.arm(new EnvironmentTimer(node, "give-up", giveUpNanos(other), () -> {
                    if (isOpen() && addresses.at(other) == null) {
                        process.run(node.endpoint(), code);
                    }
                }));
            }
        }

        private void receive(Consumer<RemoteSystem> arrives, InboundPath path, Message arrived) {
            // The lanes may hold earlier messages that were meant for the previous system at this address.
            if (listening || !lanes.isEmpty()) {
                lanes.arrive(path, arrived, () -> NodeWire.this.at(address).pass(arrives));
            } else {
                early.add(arrives);
            }
        }

        /** Delivers a message. If the system has terminated, holds the message for the next system at this address. */
        private void pass(Consumer<RemoteSystem> arrives) {
            long deadline = port.nowNanos() + GIVE_UP_NANOS;
            if (listening && isOpen()) {
                arrives.accept(transport);
            } else {
                early.add(next -> {
                    if (port.nowNanos() <= deadline) {
                        arrives.accept(next);
                    }
                });
            }
        }

        @Override
        public void later(Runnable code) {
            if (process.isAlive()) {
                port.ready(new NamedTask(node.endpoint(), "outbound", true, true),
                        () -> process.run(node.endpoint(), code));
            }
        }

        @Override
        public void failed(Throwable cause) {
            transport.system().log().error(cause, "Failed to serialize message");
            port.failed(new Failure(node.index(), node.name(), cause));
        }

        @Override
        public void reordered(String description) {
            if (port.keepsOrder()) {
                process.jvm().failAfterStep(new AssertionError(description));
            }
        }
    }
}
