package dev.heddle.jvm.net;

import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.Impairments;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.host.Impairment;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.function.Supplier;

/**
 * One end of a TCP connection. Bytes arrive in order, or the connection is reset, or its {@link NetworkPath} goes
 * silent.
 *
 * <p>Between two nodes, each write is an engine message. Within a node, bytes arrive immediately, as on a loopback
 * interface. They also arrive immediately if one end is {@linkplain #isExternal external}, because the scenario's
 * clients have their own latencies.
 */
public final class Connection implements Impairments.Flow {
    private static final byte[] NO_DATA = {};

    final InetSocketAddress local;
    final InetSocketAddress remote;
    /** The node at the other end, or null if that end is external or does not exist. */
    final Node peerNode;

    final Transmitter transmitter;
    final Retransmission retransmission;
    final NetworkPath path;
    final DelayLine outgoing;
    final ConnectionNotes notes;

    /** The observer of this end, or null. */
    Wiretap tap;
    final Port port;
    private final Node node;
    private final ServerImpairments impairments = new ServerImpairments();
    private final ReceiveBuffer received = new ReceiveBuffer(this::wakeWriter);
    private Connection peer;
    private Supplier<TcpNetwork.Listener> listeners;
    private Runnable onChange = () -> {};
    private boolean established;
    /** True once the end of the peer's data has arrived. */
    private boolean inputEnded;
    private boolean inputShutDown;
    private boolean outputShutDown;
    private boolean closed;
    private boolean wasRead;
    private boolean reset;
    /** True once a read or a write has failed because of the reset. */
    private boolean resetReported;

    /** The addresses of a connection, as one end sees them. */
    record Addresses(InetSocketAddress local, InetSocketAddress remote) {}

    /** @param node null for an external end */
    Connection(Port port, Node node, Node peerNode, Addresses addresses) {
        this(port, node, peerNode, addresses, new NetworkPath(node, peerNode));
        if (node != null) {
            node.host().makeContact();
        }
        if (node != null && peerNode == null) {
            port.contacts().seeksPeer(node);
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
        notes = new ConnectionNotes(this);
        transmitter = new Transmitter(this);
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

    public ServerImpairments impairments() {
        return impairments;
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

    public Retransmission retransmission() {
        return retransmission;
    }

    /** Asks the other node to accept the connection. The listener is looked up when the request arrives. */
    void connect(Supplier<TcpNetwork.Listener> lookup) {
        listeners = lookup;
        transmitter.send(Segment.Kind.CONNECT, () -> {
            if (meetsFullBacklog()) {
                if (!isOver()) {
                    transmitter.retransmit(Segment.Kind.CONNECT);
                }
                return;
            }
            TcpNetwork.Listener listener = listeners.get();
            Addresses reversed = new Addresses(/* local= */ remote, /* remote= */ local);
            peer = new Connection(port, peerNode, node, reversed, path);
            peer.peer = this;
            if (listener == null) {
                notes.refused = true;
                peer.abort();
            } else {
                peer.established = true;
                peer.transmitter.send(Segment.Kind.ACCEPT, () -> hear(() -> established = !reset));
                listener.accepts().accept(peer);
            }
        });
    }

    /**
     * Returns true if the other machine would drop this end's connection request. Only a paused process has a limited
     * backlog, because the speed at which a running process accepts connections is not simulated.
     */
    boolean meetsFullBacklog() {
        if (peer != null || isExternal() || peerNode == null || !peerNode.isPaused(port.nowNanos())) {
            return false;
        }
        TcpNetwork.Listener listener = listeners.get();
        return listener != null && listener.isBacklogFull().getAsBoolean();
    }

    @Override
    public void suffer(Impairment immediate) {
        port.marks().disruptLink(node, peerNode);
        if (immediate == Impairment.FORGET_IDLE) {
            transmitter.fallSilent(NetworkPath.State.DARK);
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
        if (!isExternal() && port.excuses().isAffected(node)) {
            node.host().loseContact();
        }
        change(() -> reset = true);
    }

    /** Processes a segment from the peer, and records that the peer is alive. */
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
        boolean peerHasRoom = established && peer.received.room() > 0;
        return peerHasRoom || outputShutDown || isOver();
    }

    /** Returns true if no more bytes can pass in either direction. */
    boolean isHungUp() {
        boolean isInputOver = inputEnded || inputShutDown;
        return reset || (outputShutDown && isInputOver);
    }

    /** Returns the number of bytes that can be read now. */
    int available() {
        return inputShutDown ? 0 : received.size();
    }

    /**
     * Reads as many received bytes as fit. Returns the number read, or -1 after the last byte. As on
     * Linux, a reset affects neither the bytes nor the end-of-stream signal that arrived before it.
     */
    int read(ByteBuffer into) throws SocketException {
        requireOpen();
        if (inputShutDown || (inputEnded && received.isEmpty())) {
            return -1;
        }
        if (reset && received.isEmpty()) {
            throw reportReset("Connection reset");
        }
        if (!received.isEmpty()) {
            wasRead = true;
            transmitter.reads();
        }
        return notes.read(received.read(into), into);
    }

    private SocketException reportReset(String message) {
        resetReported = true;
        notes.fails();
        return new SocketException(retransmission.timedOut ? "Connection timed out" : message);
    }

    private void wakeWriter() {
        if (!peer.isExternal() && path.isClear()) {
            peer.onChange.run();
        }
    }

    /** Removes and returns all bytes that have arrived. */
    public byte[] takeBytes() {
        ByteBuffer all = ByteBuffer.allocate(received.size());
        received.read(all);
        return all.array();
    }

    /** Returns true if the other end has shut down its output gracefully. */
    public boolean hasInputEnded() {
        return inputEnded && !reset;
    }

    /** Returns true if the other end has ended the connection without reading a byte. */
    public boolean wasTurnedAway() {
        return peer != null && peer.isOver() && !peer.wasRead;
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
            throw reportReset("Connection reset by peer");
        }
        if (reset || outputShutDown) {
            throw new SocketException("Broken pipe");
        }
        byte[] data = new byte[Math.min(from.remaining(), peer.received.room())];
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
            notes.sends(data);
            transmitter.writes();
            peer.received.reserve(data.length);
            Runnable arrives = () -> peer.receive(data);
            String name = tap == null ? reply : tap.request();
            transmitter.transmit(Segment.Kind.DATA, () -> Segment.ofData(this, data, name, arrives), arrives);
        }
    }

    void receive(byte[] data) {
        transmitter.markUsed();
        if (closed) {
            notes.discards();
            abort();
        } else if (!reset && data.length > 0) {
            if (tap != null) {
                tap.received(data);
            }
            notes.receives();
            hear(() -> received.add(data));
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
            transmitter.send(Segment.Kind.CLOSE, () -> peer.change(() -> peer.inputEnded |= !peer.reset));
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
                transmitter.send(Segment.Kind.RESET, this::resetPeer);
            }
        }
    }

    /** Closes this end without notifying the peer, as a power loss does. Later segments get a reset. */
    void losePower() {
        if (peerNode == null || peerNode == node) {
            abort();
        } else {
            onChange = () -> {};
            closed = true;
            if (peer != null && !peer.isOver()) {
                peer.transmitter.markSilence();
                peer.retransmission.begin(retriesOfPeer());
            }
        }
    }

    /** Returns how the peer will try to reach this end after a power loss, or null if it will not. */
    private Retransmission.Plan retriesOfPeer() {
        if (!peer.established) {
            // A client retransmits its request until it receives a response.
            return Retransmission.CONNECT;
        }
        if (received.room() == 0) {
            // A sender whose bytes have filled the window keeps probing for space.
            return Retransmission.DATA;
        }
        return peer.retransmission.keepAlive.get();
    }

    /** Sends a segment to a machine that has lost power, which resets the connection once the machine is back. */
    void probe() {
        if (!established) {
            connect(listeners);
        } else {
            transmitter.send(Segment.Kind.DATA, () -> peer.receive(NO_DATA));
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
