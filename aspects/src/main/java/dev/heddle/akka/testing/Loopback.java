package dev.heddle.akka.testing;

import akka.actor.ActorPath;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.remote.RemoteActorRefProvider;
import akka.remote.RemoteTransportException;
import dev.heddle.akka.cluster.RemotingSettings;
import dev.heddle.akka.cluster.SimulatedTransport;
import dev.heddle.akka.cluster.SimulatedTransport.Route;
import dev.heddle.harness.world.Endpoint;
import dev.heddle.harness.world.Port;
import dev.heddle.jvm.NamedTask;
import dev.heddle.jvm.SimulatedProcess;
import java.net.BindException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** The connections between the actor systems of one process. They need no sockets, and lose nothing. */
final class Loopback {

    /** The time for which Artery keeps messages to an address at which nobody listens. */
    private static final long GIVE_UP_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final BiFunction<ActorSystem, String, Endpoint> endpoints;
    private final SimulatedProcess process;
    private final Port port;
    private final List<Listener> listeners = new ArrayList<>();
    private final List<Early> early = new ArrayList<>();

    /** A message that was sent before its receiver listened. */
    private record Early(Listener from, Address to, Consumer<SimulatedTransport> arrives, long sentNanos) {}

    /** @param endpoints returns the endpoint with a name within an actor system */
    Loopback(SimulatedProcess process, BiFunction<ActorSystem, String, Endpoint> endpoints) {
        this.endpoints = endpoints;
        this.process = process;
        port = process.jvm().port();
    }

    /** Returns the transport of an actor system that is starting. */
    Object connect(Object system, Object provider) {
        Listener listener = new Listener((ExtendedActorSystem) system, (RemoteActorRefProvider) provider);
        if (listeners.stream().anyMatch(other -> other.isOpen() && other.address.host().equals(listener.address.host())
                && other.address.port().equals(listener.address.port()))) {
            throw new RemoteTransportException("Failed to bind to " + listener.address, new BindException());
        }
        listeners.add(listener);
        return listener.transport;
    }

    /** Returns the transport of an actor system, or null if it has none. */
    Object transport(Object provider) {
        for (Listener listener : listeners) {
            if (listener.transport.provider() == provider) {
                return listener.transport;
            }
        }
        return null;
    }

    private boolean isLost(Early message) {
        return !message.from.isOpen() || port.nowNanos() - message.sentNanos > GIVE_UP_NANOS;
    }

    private Listener listenerAt(Address address) {
        return listeners.stream().filter(one -> one.isOpen() && one.address.equals(address)).findFirst().orElse(null);
    }

    private Address addressOf(ExtendedActorSystem system) {
        Address own = new RemotingSettings(system.settings().config()).address(system.name());
        String host = own.host().get();
        int number = (Integer) own.port().get();
        return new Address(own.protocol(), own.system(), host.isEmpty() ? "127.0.0.1" : host,
                number == 0 ? process.jvm().tcp().freePort() : number);
    }

    /** One actor system, with the messages that are on their way to it. */
    private final class Listener implements SimulatedTransport.Wire {
        final Address address;
        final SimulatedTransport transport;

        private final ExtendedActorSystem system;
        private final Map<Address, Deque<Consumer<SimulatedTransport>>> inbound = new HashMap<>();
        private boolean started;

        Listener(ExtendedActorSystem system, RemoteActorRefProvider provider) {
            this.system = system;
            address = addressOf(system);
            transport = new SimulatedTransport(system, provider, this);
        }

        /** A system that ends right after its start may never shut its transport down, but it frees the port. */
        boolean isOpen() {
            return started && !transport.isClosed() && !system.whenTerminated().isCompleted();
        }

        @Override
        public void started() {
            started = true;
            for (Early waiting : List.copyOf(early)) {
                if (waiting.to.equals(address) && !isLost(waiting)) {
                    receive(waiting.from.address, waiting.arrives);
                }
            }
            early.removeIf(waiting -> waiting.to.equals(address));
        }

        @Override
        public Address address() {
            return address;
        }

        @Override
        public SimulatedTransport at(Address other) {
            Listener listener = listenerAt(other);
            return listener == null ? null : listener.transport;
        }

        @Override
        public void send(ActorPath to, Object message, Route route, Consumer<SimulatedTransport> arrives) {
            Listener receiver = listenerAt(to.address());
            if (receiver != null) {
                receiver.receive(address, arrives);
            } else {
                early.removeIf(Loopback.this::isLost);
                early.add(new Early(this, to.address(), arrives, port.nowNanos()));
            }
        }

        /** Adds a step that passes on the oldest message of a sender, so that its messages keep their order. */
        private void receive(Address from, Consumer<SimulatedTransport> arrives) {
            Deque<Consumer<SimulatedTransport>> queue = inbound.computeIfAbsent(from, any -> new ArrayDeque<>());
            queue.add(arrives);
            if (queue.size() == 1) {
                scheduleNext(endpoints.apply(system, "connection-" + from.port().get()), queue);
            }
        }

        private void scheduleNext(Endpoint connection, Deque<Consumer<SimulatedTransport>> queue) {
            port.ready(new NamedTask(connection, "receive", true), () -> process.run(connection, () -> {
                try {
                    queue.element().accept(transport);
                } finally {
                    queue.remove();
                    if (!queue.isEmpty()) {
                        scheduleNext(connection, queue);
                    }
                }
            }));
        }

        /** Logs the error and drops the message, as Artery does. */
        @Override
        public void failed(Throwable cause) {
            system.log().error(cause, "Failed to serialize message");
        }
    }
}
