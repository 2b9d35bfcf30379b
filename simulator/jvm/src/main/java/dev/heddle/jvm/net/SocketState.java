package dev.heddle.jvm.net;

import dev.heddle.harness.world.error.UncontrolledBehavior;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The state of a socket, which is a listener or a connection. Sockets and channels both use this class. */
class SocketState {
    private static final int DEFAULT_BACKLOG = 50;
    /** Linux's {@code somaxconn}. */
    private static final int MAX_BACKLOG = 4_096;

    final SocketOwner host;
    final OptionValues options;
    /** The connection, or null unless the socket has started connecting or was accepted. */
    Connection connection;

    private final WaitQueue waiting;
    private final Deque<Connection> backlog = new ArrayDeque<>();
    private final List<Runnable> watchers = new ArrayList<>();
    InetSocketAddress bound;
    private TcpNetwork.Listener listener;
    private boolean closed;
    private boolean denied;

    /** @param listens true for a server socket */
    SocketState(SocketOwner host, boolean listens) {
        this(host, OptionValues.ofTcp(listens));
    }

    SocketState(SocketOwner host, OptionValues options) {
        this.host = host;
        this.options = options;
        waiting = host.newWaitQueue();
        host.opened(this::close);
    }

    /** Runs code after each change to the socket. */
    void watch(Runnable watcher) {
        watchers.add(watcher);
    }

    void changed() {
        waiting.signal();
        watchers.forEach(Runnable::run);
    }

    /**
     * Waits until a condition holds or the socket is closed; see {@link WaitQueue#await}.
     *
     * @param timeoutMillis 0 for no timeout
     */
    boolean await(BooleanSupplier condition, int timeoutMillis) {
        return waiting.await(() -> closed || condition.getAsBoolean(),
                timeoutMillis == 0 ? WaitQueue.FOREVER : TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
    }

    /**
     * Waits like a real socket, and throws if it is closed. A timeout of 0 means no timeout.
     *
     * @throws Interrupted if the caller is a virtual thread, and is interrupted. Other threads ignore interrupts.
     */
    void awaitOrThrow(BooleanSupplier condition, int millis, String operation) throws IOException {
        if (waiting.isCallerVirtual()) {
            if (!await(condition, millis)) {
                throw Thread.currentThread().isInterrupted() ? interrupted() : timeout(operation, millis);
            }
            requireOpen();
        } else {
            awaitUninterruptibly(condition, millis, operation);
        }
    }

    private IOException interrupted() {
        if (Thread.currentThread().isVirtual()) {
            return new Interrupted();
        }
        // The JDK does not take the worker of a virtual dispatcher for a virtual thread, and would close nothing.
        close();
        return new Interrupted().asClosed();
    }

    /** The exception after which the JDK's sockets close themselves in a read, a write or an accept. */
    static final class Interrupted extends InterruptedIOException {
        /** Returns what the caller gets from the socket that has closed itself. */
        SocketException asClosed() {
            return new SocketException("Closed by interrupt");
        }
    }

    private void awaitUninterruptibly(BooleanSupplier condition, int millis, String operation) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            while (!await(condition, millis)) {
                if (!Thread.interrupted()) {
                    throw timeout(operation, millis);
                }
                interrupted = true;
            }
            requireOpen();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Records that an operation has timed out, and returns the exception to throw. */
    SocketTimeoutException timeout(String operation, int millis) {
        if (connection != null) {
            connection.notes.timesOut(millis);
        }
        return new SocketTimeoutException(operation + " timed out");
    }

    boolean isClosed() {
        return closed;
    }

    void requireOpen() throws SocketException {
        if (closed) {
            throw new SocketException("Socket closed");
        }
    }

    /** Returns the local address, or null if the socket has none yet. */
    InetSocketAddress local() {
        return connection == null ? bound : connection.local;
    }

    void bind(SocketAddress address) throws SocketException {
        bound = host.network().bind(host.node(), address);
    }

    /** @param wantedBacklog the length of the backlog, or less than 1 for the default */
    void listen(int wantedBacklog) {
        int limit = wantedBacklog < 1 ? DEFAULT_BACKLOG : Math.min(wantedBacklog, MAX_BACKLOG);
        // Linux queues one connection more than the limit.
        BooleanSupplier isFull = () -> backlog.size() > limit;
        listener = new TcpNetwork.Listener(host.node(), bound, accepted -> {
            host.network().track(accepted);
            backlog.add(accepted);
            accepted.notes.entersBacklog();
            changed();
        }, isFull);
        host.network().add(listener);
    }

    boolean canAccept() {
        return !backlog.isEmpty();
    }

    /** Hands the oldest waiting connection to a new socket. */
    void accept(SocketState into) {
        into.options.inherit(options);
        backlog.element().notes.leavesBacklog();
        into.attach(backlog.remove());
    }

    private void attach(Connection own) {
        connection = own;
        host.connected(() -> !closed);
        own.onChange(this::changed);
        own.retransmission.keepAlive = options::keepAlive;
    }

    /** Starts connecting. The wildcard address stands for the loopback address. */
    void connect(InetSocketAddress wanted) {
        InetSocketAddress address = wanted.getAddress().isAnyLocalAddress()
                ? new InetSocketAddress(InetAddress.getLoopbackAddress(), wanted.getPort())
                : wanted;
        if (host.network().mayBeReal(address)) {
            denied = host.unknown(address);
        }
        attach(host.network().connect(host.node(), bound, address));
    }

    /** Throws unless the other end has accepted the connection. */
    void requireEstablished() throws ConnectException {
        if (connection.isEstablished()) {
            return;
        }
        connection.notes.fails();
        if (connection.retransmission.timedOut) {
            throw new ConnectException("Connection timed out");
        }
        if (host.network().mayBeReal(connection.remote)) {
            throw new ConnectException("Connection refused: no simulated node or service is listening at "
                    + connection.remote + (denied ? " " + UncontrolledBehavior.REFUSED : ""));
        }
        throw new ConnectException("Connection refused");
    }

    void close() {
        closed = true;
        if (host.node() != null && !host.node().up()) {
            // A finally block of the JDK may run while a crash unwinds the stack. The crash itself ends the socket.
            return;
        }
        if (listener != null) {
            host.network().remove(listener);
            backlog.forEach(Connection::abort);
            backlog.clear();
        } else if (connection != null) {
            if (options.get(StandardSocketOptions.SO_LINGER) == 0) {
                connection.abort();
            }
            connection.close();
        }
        changed();
    }
}
