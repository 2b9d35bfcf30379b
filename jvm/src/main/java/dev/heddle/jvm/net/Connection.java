package dev.heddle.jvm.net;

import dev.heddle.harness.delivery.Endpoint;
import dev.heddle.harness.delivery.Impairments;
import dev.heddle.harness.delivery.Node;
import dev.heddle.harness.host.Impairment;
import dev.heddle.harness.log.Clause;
import dev.heddle.harness.log.Note;
import dev.heddle.harness.log.StepNotes;
import dev.heddle.harness.world.Port;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One end of a TCP connection. Bytes arrive in order, or the connection is reset, or its {@link NetworkPath} goes
 * silent.
 *
 * <p>Between two nodes, each write is an engine message. Within a node, bytes arrive immediately, as on a loopback
 * interface. They also arrive immediately if one end is {@linkplain #isExternal external}, because the scenario's
 * clients have their own latencies.
 */
public final class Connection implements Impairments.Flow {

    /** The number of unread bytes at which a writer has to wait. */
    private static final int WINDOW_BYTES = 128 * 1024;
    private static final byte[] NO_DATA = {};
    /** The idle time after which a middlebox may forget a connection. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    final InetSocketAddress local;
    final InetSocketAddress remote;
    /** The node at the other end, or null if that end is external or does not exist. */
    final Node peerNode;

    final Retransmission retransmission;
    final NetworkPath path;
    final DelayLine outgoing;

    /** Matches the impairments that the server at this end applies itself. */
    Predicate<Impairment> carriesOut = impairment -> false;
    /** The server-applied impairments that have hit this end. */
    final Deque<Impairments.Hit> impairments = new ArrayDeque<>();

    /** Returns the socket's schedule of keep-alive probes, or null if it sends none. */
    Supplier<Retransmission.Plan> keepAlive = () -> null;

    /** The observer of this end, or null. */
    Wiretap tap;
    final Port port;
    private final Node node;
    private final Deque<ByteBuffer> received = new ArrayDeque<>();
    private Connection peer;
    private Supplier<Listener> listeners;
    private Runnable onChange = () -> {};
    /** The number of bytes that the peer has written and this end has not read. */
    private int unread;
    /** The time at which this end last sent or received anything. */
    private long usedNanos;
    private boolean established;
    /** True once the end of the peer's data has arrived. */
    private boolean inputEnded;
    private boolean inputShutDown;
    private boolean outputShutDown;
    private boolean closed;
    private boolean reset;
    /** True once a read or a write has failed because of the reset. */
    private boolean resetReported;
    /** True if this end has given up on a silent peer. */
    private boolean timedOut;

    /** The addresses of a connection, as one end sees them. */
    record Addresses(InetSocketAddress local, InetSocketAddress remote) {}

    /** @param node null for an external end */
    Connection(Port port, Node node, Node peerNode, Addresses addresses) {
        this(port, node, peerNode, addresses, new NetworkPath(node, peerNode));
        if (node != null) {
            node.host().makeContact();
        }
    }

    private Connection(Port port, Node node, Node peerNode, Addresses addresses, NetworkPath path) {
        this.port = port;
        this.path = path;
        outgoing = new DelayLine(port, peerNode);
        this.node = node;
        this.peerNode = peerNode;
        local = addresses.local();
        remote = addresses.remote();
        retransmission = new Retransmission(this, port);
        if (node != null && peerNode != null && peerNode != node) {
            node.usesTcp();
        }
    }

    /** Sets the code that runs after bytes have arrived or the state has changed. */
    public void onChange(Runnable listener) {
        onChange = listener;
    }

    /** Returns true for the end held by a client that runs on no node. */
    private boolean isExternal() {
        return node == null;
    }

    Node node() {
        return node;
    }

    /** Returns the other end, or null until the connection request has arrived. */
    Connection peer() {
        return peer;
    }

    /** Returns true for the end that opened the connection. */
    boolean isClient() {
        return listeners != null;
    }

    @Override
    public Node client() {
        return isClient() ? node : peerNode;
    }

    @Override
    public Node server() {
        return isClient() ? peerNode : node;
    }

    /** Declares the impairments that the server at this end applies itself, such as an error status. */
    public void carryOut(Predicate<Impairment> possible) {
        carriesOut = possible;
    }

    /** Removes and returns the next impairment that the server has to {@linkplain #carryOut apply}, or null. */
    public Impairments.Hit takeImpairment() {
        return impairments.poll();
    }

    /** Returns the node at the other end, or null if that end is external or does not exist. */
    public Node peerNode() {
        return peerNode;
    }

    /** Returns the address of the other end. */
    public InetSocketAddress remote() {
        return remote;
    }

    /** Observes the client's end of an accepted connection. */
    public void tapClient(Wiretap observer) {
        peer.tap = observer;
    }

    /** Makes this end probe a silent peer, as {@code SO_KEEPALIVE} does. */
    public void keepAlive(int idleSeconds, int intervalSeconds, int probes) {
        keepAlive = () -> Retransmission.Plan.ofKeepAlive(idleSeconds, intervalSeconds, probes);
    }

    /** Makes this end give up on a silent peer after some time, as {@code TCP_USER_TIMEOUT} does; 0 for the default. */
    public void userTimeout(int millis) {
        retransmission.userTimeoutSeconds = (millis + 999L) / 1000;
    }

    /** Returns the client's node if this connection is to a {@linkplain Node#isService service}, otherwise null. */
    Node serviceClient() {
        return server() != null && server().isService() ? client() : null;
    }

    /** Returns true if a wiretap labels the requests on this connection. */
    boolean isTapped() {
        return tap != null || peer != null && peer.tap != null;
    }

    /**
     * Returns the endpoint that sends this end's segments. Each connection has its own endpoint, so the segments of
     * different connections can overtake each other.
     */
    Endpoint endpoint() {
        return port.endpoint(node, node.name() + "/tcp-" + local.getPort() + "-" + remote.getPort());
    }

    /** Asks the other node to accept the connection. The listener is looked up when the request arrives. */
    void connect(Supplier<Listener> lookup) {
        listeners = lookup;
        send(Segment.Kind.CONNECT, () -> {
            Listener listener = listeners.get();
            peer = new Connection(port, peerNode, node, new Addresses(remote, local), path);
            peer.peer = this;
            if (listener == null) {
                peer.abort();
            } else {
                peer.established = true;
                peer.send(Segment.Kind.ACCEPT, () -> hear(() -> established = !reset));
                listener.accepts().accept(peer);
            }
        });
    }

    private void send(Segment.Kind kind, Runnable arrives) {
        boolean ends = kind == Segment.Kind.CLOSE || kind == Segment.Kind.RESET;
        if (ends && !isExternal() && peerNode != null && !isRoutineEnd(kind)) {
            StepNotes.note(Note.Kind.EVENT, () -> describeEnd(kind));
        }
        transmit(kind, () -> new Segment(this, kind, arrives), arrives);
    }

    private void transmit(Segment.Kind kind, Supplier<Segment> segment, Runnable arrives) {
        usedNanos = port.nowNanos();
        if (!port.impairments().reach(node, peerNode)) {
            arrives.run();
        } else if (!Segment.isOff(node) && passes(kind)) {
            port.send(segment.get());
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
        return state == NetworkPath.State.CLEAR || state == NetworkPath.State.HUNG && isClient() && isOver()
                && (kind == Segment.Kind.CLOSE || kind == Segment.Kind.RESET);
    }

    /** Retransmits an unacknowledged segment until this end gives up. */
    void retransmit(Segment.Kind kind) {
        if (kind != Segment.Kind.RESET) {
            retransmission.begin(kind == Segment.Kind.CONNECT ? Retransmission.CONNECT : Retransmission.DATA);
        }
    }

    /** Returns true if the other machine would acknowledge a segment. */
    boolean reachesPeer() {
        return !Segment.isOff(peerNode) && path.towards(peerNode) != NetworkPath.State.DARK;
    }

    /**
     * Stops all traffic without notifying either end. Keep-alive probes detect this only if the path drops segments.
     */
    void fallSilent(NetworkPath.State state) {
        path.set(state);
        Stream.of(this, peer).filter(end -> end != null && !end.isOver()).forEach(end -> {
            end.node.host().loseContact();
            if (state == NetworkPath.State.DARK && end.established) {
                end.retransmission.begin(end.keepAlive.get());
            }
        });
    }

    /**
     * Returns true if an {@linkplain Impairment#isImmediate immediate} impairment can affect this end, which must be
     * the client's.
     */
    boolean isSubjectTo(Impairment immediate) {
        return isClient() && established && !isOver() && path.isClear() && port.impairments().reach(node, peerNode)
                && (immediate != Impairment.FORGET_IDLE
                        || port.nowNanos() - Math.max(usedNanos, peer.usedNanos) >= IDLE_NANOS);
    }

    @Override
    public void suffer(Impairment immediate) {
        if (immediate == Impairment.FORGET_IDLE) {
            fallSilent(NetworkPath.State.DARK);
        } else {
            abort();
        }
    }

    /** Cuts the connection in the middle of this end's data. The peer sees a reset or a graceful close. */
    void cutOff(boolean orderly) {
        peer.inputEnded |= orderly;
        peer.markReset();
        markReset();
    }

    private void markReset() {
        if (!isExternal() && !port.faultFree()) {
            node.host().loseContact();
        }
        change(() -> reset = true);
    }

    /** Gives up on a peer that does not respond. */
    void timeOut() {
        timedOut = true;
        abort();
    }

    boolean hasTimedOut() {
        return timedOut;
    }

    /** Returns true for the graceful close of a service, container or client connection. Explanations omit it. */
    boolean isRoutineEnd(Segment.Kind kind) {
        return kind == Segment.Kind.CLOSE && (serviceClient() != null || peerNode == node && isTapped()
                || client() != null && client().isClient());
    }

    private Clause describeEnd(Segment.Kind kind) {
        if (!established) {
            return Clause.of(listeners == null ? "refuses a connection from %s" : "gives up connecting to %s",
                    peerNode.name());
        }
        long idleSeconds = TimeUnit.NANOSECONDS.toSeconds(port.nowNanos() - usedNanos);
        return Clause.of("closes its connection with %s%s%s", peerNode.name(),
                kind == Segment.Kind.RESET ? Clause.of(" with a reset") : "",
                idleSeconds > 0 ? Clause.of(", after %s without traffic", idleSeconds + "s") : "");
    }

    /** Applies an update from the peer, which proves that the peer is alive. */
    private void hear(Runnable update) {
        if (!isExternal()) {
            node.host().reachPeer();
        }
        change(update);
    }

    private void change(Runnable update) {
        update.run();
        onChange.run();
    }

    /** Returns true once the other end has accepted or refused the connection. */
    boolean isSettled() {
        return established || reset || closed;
    }

    boolean isEstablished() {
        return established;
    }

    /** Returns true if {@link #read} would return something other than 0, or throw. */
    public boolean isReadable() {
        return !received.isEmpty() || inputEnded || inputShutDown || isOver();
    }

    /** Returns true if {@link #write} would write something, or throw. */
    boolean isWritable() {
        return established && peer.unread < WINDOW_BYTES || outputShutDown || isOver();
    }

    /** Returns true if no more bytes can pass in either direction. */
    boolean isHungUp() {
        return reset || outputShutDown && (inputEnded || inputShutDown);
    }

    /** Returns the number of bytes that can be read now. */
    int available() {
        return inputShutDown ? 0 : receivedBytes();
    }

    private int receivedBytes() {
        return received.stream().mapToInt(ByteBuffer::remaining).sum();
    }

    /**
     * Reads as many received bytes as fit. Returns the number read, or -1 after the last byte. As on
     * Linux, a reset affects neither the bytes nor the end-of-stream signal that arrived before it.
     */
    int read(ByteBuffer into) throws SocketException {
        requireOpen();
        if (inputShutDown || inputEnded && received.isEmpty()) {
            return -1;
        } else if (reset && received.isEmpty()) {
            resetReported = true;
            throw new SocketException(timedOut ? "Connection timed out" : "Connection reset");
        }
        int before = into.position();
        while (into.hasRemaining() && !received.isEmpty()) {
            ByteBuffer next = received.element();
            int count = Math.min(into.remaining(), next.remaining());
            into.put(next.array(), next.position(), count);
            if (!next.position(next.position() + count).hasRemaining()) {
                received.remove();
            }
        }
        makeRoom(into.position() - before);
        return into.position() - before;
    }

    private void makeRoom(int bytes) {
        boolean wasFull = unread >= WINDOW_BYTES;
        unread -= bytes;
        if (wasFull && !peer.isExternal() && path.isClear()) {
            peer.onChange.run();
        }
    }

    /** Removes and returns all bytes that have arrived. */
    public byte[] takeBytes() {
        ByteBuffer all = ByteBuffer.allocate(receivedBytes());
        received.forEach(all::put);
        received.clear();
        makeRoom(all.capacity());
        return all.array();
    }

    /** Returns true if the other end has shut down its output gracefully. */
    public boolean hasInputEnded() {
        return inputEnded && !reset;
    }

    boolean isInputShutDown() {
        return inputShutDown;
    }

    boolean isOutputShutDown() {
        return outputShutDown;
    }

    /** Writes as many bytes as the other end has room for, and returns the number written. */
    int write(ByteBuffer from) throws SocketException {
        requireOpen();
        if (reset && !resetReported && !inputEnded) {
            resetReported = true;
            throw new SocketException(timedOut ? "Connection timed out" : "Connection reset by peer");
        } else if (reset || outputShutDown) {
            throw new SocketException("Broken pipe");
        }
        byte[] data = new byte[Math.min(from.remaining(), Math.max(0, WINDOW_BYTES - peer.unread))];
        from.get(data);
        writeAll(data);
        return data.length;
    }

    /** Writes bytes even if the other end has no room for them. Does nothing if the connection has ended. */
    public void writeAll(byte[] data) {
        writeAll(data, null);
    }

    /** @param reply the name that schedules use for this service reply, or null */
    public void writeAll(byte[] data, String reply) {
        if (data.length > 0 && established && !isOver() && !outputShutDown) {
            if (tap != null) {
                tap.sent(data);
            }
            peer.unread += data.length;
            Runnable arrives = () -> peer.receive(data);
            String name = tap == null ? reply : tap.request();
            transmit(Segment.Kind.DATA, () -> Segment.ofData(this, data, name, arrives), arrives);
        }
    }

    void receive(byte[] data) {
        usedNanos = port.nowNanos();
        if (closed) {
            port.log().notes().add(Note.Kind.EVENT, Clause.of("discards data sent to a closed connection"), "");
            abort();
        } else if (!reset && data.length > 0) {
            if (tap != null) {
                tap.received(data);
            }
            hear(() -> received.add(ByteBuffer.wrap(data)));
        }
    }

    private void requireOpen() throws SocketException {
        if (closed) {
            throw new SocketException("Socket closed");
        }
    }

    /** Makes all reads report end of stream, even if more bytes have arrived. */
    void shutDownInput() {
        change(() -> inputShutDown = true);
    }

    /** Signals to the other end that no more bytes follow. That end can continue writing. */
    void shutDownOutput() {
        if (!outputShutDown) {
            change(() -> outputShutDown = true);
            sendEnd();
        }
    }

    private void sendEnd() {
        if (!reset) {
            send(Segment.Kind.CLOSE, () -> peer.change(() -> peer.inputEnded |= !peer.reset));
        }
    }

    /** Closes this end. The other end reads the end of the stream, even if its own bytes were not read. */
    public void close() {
        if (!closed) {
            closed = true;
            if (established) {
                // Discard unread bytes, so that a blocked writer wakes up. Its next write resets the connection.
                takeBytes();
                if (!outputShutDown) {
                    sendEnd();
                }
                peer.onChange.run();
            } else {
                abort();
            }
            onChange.run();
        }
    }

    /** Resets the connection: reads and writes fail at this end from now on, and soon at the other. */
    public void abort() {
        if (!reset) {
            markReset();
            if (peerNode != null || peer != null) {
                send(Segment.Kind.RESET, this::resetPeer);
            }
        }
    }

    /**
     * Closes this end without notifying the peer, as a power loss does. This end responds to later segments with a
     * reset.
     */
    void losePower() {
        if (peerNode == null || peerNode == node) {
            abort();
        } else {
            onChange = () -> {};
            closed = true;
            if (peer != null && !peer.isOver()) {
                // A client retransmits its request until it receives a response. A sender whose bytes have filled the
                // window keeps probing for space.
                peer.retransmission.begin(!peer.established ? Retransmission.CONNECT
                        : unread >= WINDOW_BYTES ? Retransmission.DATA : peer.keepAlive.get());
            }
        }
    }

    /** Sends a segment to a machine that has lost power, which resets the connection once the machine is back. */
    void probe() {
        if (!established) {
            connect(listeners);
        } else {
            send(Segment.Kind.DATA, () -> peer.receive(NO_DATA));
        }
    }

    private void resetPeer() {
        if (peer != null) {
            peer.markReset();
        }
    }

    /** Returns true if this end is closed or reset. */
    public boolean isOver() {
        return reset || closed;
    }
}
