package dev.heddle.jvm.net;

import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.call.ConnectionCalls;
import dev.heddle.harness.world.delivery.ClientRequest;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Harm;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.host.Impairment;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The part of a {@link Connection} that sends its segments over the {@link NetworkPath}. */
final class Transmitter {
    /** The idle time after which a middlebox may forget a connection. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    final ConnectionCalls calls = new ConnectionCalls();

    private final Connection connection;
    private final Port port;
    private final NetworkPath path;
    private final Node node;
    private final Node peerNode;
    /** The time at which this end last sent or received anything. */
    private long usedNanos;
    /** The request for which this end last wrote. */
    private ClientRequest request = ClientRequest.NONE;
    /** True while the last mark of silence lasts, so that further dropped segments need none of their own. */
    private BooleanSupplier isSilenced = () -> false;

    Transmitter(Connection connection) {
        this.connection = connection;
        port = connection.port;
        path = connection.path;
        node = connection.node();
        peerNode = connection.peerNode;
    }

    /** Records that the running code writes to this end. */
    void writes() {
        request = port.calls().request();
    }

    /**
     * Makes the code that reads from this end work for the request for which the client last wrote. A thread that
     * serves many connections is not woken for each, and a database may reply because of another client's commit.
     */
    void reads() {
        ClientRequest ofClient = connection.isClient() ? request : connection.peer().transmitter.request;
        if (ofClient.isOpen()) {
            port.calls().workFor(ofClient);
        }
    }

    /** Restarts the idle time. */
    void markUsed() {
        usedNanos = port.nowNanos();
    }

    /**
     * Returns the endpoint that sends this end's segments. Each connection has its own endpoint, so the segments of
     * different connections can overtake each other.
     */
    Endpoint endpoint() {
        return port.endpoint(node,
                node.name() + "/tcp-" + connection.local.getPort() + "-" + connection.remote.getPort());
    }

    void send(Segment.Kind kind, Runnable arrives) {
        if (isNotedEnd(kind)) {
            StepNotes.note(kind == Segment.Kind.RESET ? Note.Kind.SETBACK : Note.Kind.EVENT, () -> describeEnd(kind));
        }
        transmit(kind, () -> new Segment(connection, kind, arrives), arrives);
    }

    private boolean isNotedEnd(Segment.Kind kind) {
        if (!kind.endsConnection() || node == null || peerNode == null) {
            return false;
        }
        if (kind == Segment.Kind.RESET && peerNode == node) {
            // Within a node, a reset may be sent in a step of the other end, whose own notes report it.
            return false;
        }
        return !isRoutineEnd(kind);
    }

    void transmit(Segment.Kind kind, Supplier<Segment> segment, Runnable arrives) {
        markUsed();
        if (!port.impairments().reach(node, peerNode)) {
            arrives.run();
        } else if (!Segment.isOff(node)) {
            connection.notes.transmits(kind);
            if (passes(kind)) {
                port.send(segment.get());
            }
        }
    }

    /**
     * Returns true if the path lets a segment from this end through. Otherwise, starts retransmitting a dropped
     * segment.
     */
    boolean passes(Segment.Kind kind) {
        NetworkPath.State state = path.towards(peerNode);
        if (state == NetworkPath.State.DARK) {
            node.host().loseContact();
            retransmit(kind);
        }
        if (state == NetworkPath.State.HUNG) {
            // A hung server still learns that its client has given up.
            return connection.isClient() && connection.isOver() && kind.endsConnection();
        }
        return state == NetworkPath.State.CLEAR;
    }

    /** Retransmits an unacknowledged segment until this end gives up. */
    void retransmit(Segment.Kind kind) {
        if (kind != Segment.Kind.RESET) {
            markSilence();
            if (connection.isEstablished()) {
                // A pool may use a connection long after a fault has silenced it.
                node.hitUntil(port.nowNanos());
            }
            connection.retransmission.begin(
                    kind == Segment.Kind.CONNECT ? Retransmission.CONNECT : Retransmission.DATA);
        }
    }

    /** Records that this end waits for a peer that a fault has silenced. */
    void markSilence() {
        // Among the services, only a database keeps others waiting for a silent client, whose locks it holds.
        if (node.isService() && !node.limitsConnections()) {
            return;
        }
        if (isSilenced.getAsBoolean()) {
            port.marks().add(node, Harm.SILENCE);
            return;
        }
        int incarnation = node.incarnation();
        boolean wasEstablished = connection.isEstablished();
        isSilenced = () -> node.incarnation() == incarnation && !connection.isOver()
                && connection.isEstablished() == wasEstablished;
        port.marks().addWhile(node, Harm.SILENCE, isSilenced);
    }

    /** Returns true if the other machine would acknowledge a segment. */
    boolean reachesPeer() {
        return !Segment.isOff(peerNode) && path.towards(peerNode) != NetworkPath.State.DARK
                && !connection.meetsFullBacklog();
    }

    /**
     * Stops all traffic without notifying either end. Keep-alive probes detect this only if the path drops segments.
     */
    void fallSilent(NetworkPath.State state) {
        path.set(state);
        Stream.of(connection, connection.peer()).filter(end -> end != null && !end.isOver()).forEach(end -> {
            end.node().host().loseContact();
            end.transmitter.markSilence();
            if (state == NetworkPath.State.DARK && end.isEstablished()) {
                end.retransmission.begin(end.retransmission.keepAlive.get());
            }
        });
    }

    /**
     * Returns true if an {@linkplain Impairment#isImmediate immediate} impairment can affect this end, which must be
     * the client's.
     */
    boolean isSubjectTo(Impairment immediate) {
        if (!connection.isClient() || !connection.isEstablished() || connection.isOver()) {
            return false;
        }
        if (!path.isClear() || !port.impairments().reach(node, peerNode)) {
            return false;
        }
        return immediate != Impairment.FORGET_IDLE || idleNanos() >= IDLE_NANOS;
    }

    /** Returns the time since either end sent or received anything. */
    private long idleNanos() {
        return port.nowNanos() - Math.max(usedNanos, connection.peer().transmitter.usedNanos);
    }

    /** Returns the client's node if this connection is to a {@linkplain Node#isService service}, otherwise null. */
    Node serviceClient() {
        return connection.server() != null && connection.server().isService() ? connection.client() : null;
    }

    /** Returns true if a wiretap labels the requests on this connection. */
    boolean isTapped() {
        return connection.tap != null || (connection.peer() != null && connection.peer().tap != null);
    }

    /** Returns true for the graceful close of a service, container or client connection. Explanations omit it. */
    boolean isRoutineEnd(Segment.Kind kind) {
        if (kind != Segment.Kind.CLOSE) {
            return false;
        }
        boolean isToService = serviceClient() != null;
        boolean isToContainer = peerNode == node && isTapped();
        boolean isFromClientMachine = connection.client() != null && connection.client().isClient();
        return isToService || isToContainer || isFromClientMachine;
    }

    private Clause describeEnd(Segment.Kind kind) {
        if (!connection.isEstablished()) {
            return Clause.of(connection.isClient() ? "gives up connecting to %s" : "refuses a connection from %s",
                    peerNode.name());
        } else if (connection.retransmission.timedOut) {
            return Clause.of("gives up its dead connection with %s", peerNode.name());
        } else if (port.log().notes().site().callee().equals("shutdownOutput")) {
            return Clause.of("shuts down its output to %s", peerNode.name());
        }
        long idleSeconds = TimeUnit.NANOSECONDS.toSeconds(port.nowNanos() - usedNanos);
        return Clause.of("closes its connection with %s%s%s", peerNode.name(),
                kind == Segment.Kind.RESET ? Clause.of(" with a reset") : "",
                idleSeconds > 0 ? Clause.of(", after %s without traffic", idleSeconds + "s") : "");
    }
}
