package dev.heddle.jvm.net;

import dev.heddle.harness.failure.UncontrolledBehavior;

import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import jdk.net.ExtendedSocketOptions;

/** The state of a socket, which is a listener or a connection. Sockets and channels both use this class. */
final class SocketState {

    final SocketOwner host;
    final Map<SocketOption<?>, Object> options = new HashMap<>(Map.of(
            StandardSocketOptions.SO_SNDBUF, 65_536, StandardSocketOptions.SO_RCVBUF, 65_536,
            StandardSocketOptions.SO_LINGER, -1, StandardSocketOptions.IP_TOS, 0,
            StandardSocketOptions.SO_KEEPALIVE, false, StandardSocketOptions.SO_REUSEADDR, false,
            StandardSocketOptions.TCP_NODELAY, false, ExtendedSocketOptions.TCP_KEEPIDLE, 7_200,
            ExtendedSocketOptions.TCP_KEEPINTERVAL, 75, ExtendedSocketOptions.TCP_KEEPCOUNT, 9));
    /** Null unless the socket has begun to connect, or was accepted. */
    Connection connection;

    private final WaitQueue waiting;
    private final Deque<Connection> backlog = new ArrayDeque<>();
    private final List<Runnable> watchers = new ArrayList<>();
    private InetSocketAddress bound;
    private Listener listener;
    private boolean closed;
    private boolean denied;

    SocketState(SocketOwner host) {
        this.host = host;
        waiting = host.newWaitQueue();
    }

    /** Runs code after each change of the socket. */
    void watch(Runnable watcher) {
        watchers.add(watcher);
    }

    private void changed() {
        waiting.signal();
        watchers.forEach(Runnable::run);
    }

    /** Waits until a condition holds or the socket is closed; see {@link WaitQueue#await}. */
    boolean await(BooleanSupplier condition, long nanos) {
        return waiting.await(() -> closed || condition.getAsBoolean(), nanos);
    }

    /** Returns the local address, or null if the socket has none yet. */
    InetSocketAddress local() {
        return connection == null ? bound : connection.local;
    }

    void bind(SocketAddress address) throws SocketException {
        bound = host.network().bind(host.node(), address);
    }

    void listen() {
        listener = new Listener(host.node(), bound, accepted -> {
            host.network().track(accepted);
            backlog.add(accepted);
            changed();
        });
        host.network().add(listener);
    }

    boolean canAccept() {
        return !backlog.isEmpty();
    }

    /** Hands the oldest waiting connection to a new socket. */
    void accept(SocketState into) {
        into.attach(backlog.remove());
    }

    private void attach(Connection own) {
        connection = own;
        own.onChange(this::changed);
        own.keepAlive = this::keepAlive;
    }

    private Retransmission.Plan keepAlive() {
        int idle = (int) options.get(ExtendedSocketOptions.TCP_KEEPIDLE);
        int interval = (int) options.get(ExtendedSocketOptions.TCP_KEEPINTERVAL);
        int count = (int) options.get(ExtendedSocketOptions.TCP_KEEPCOUNT);
        return options.get(StandardSocketOptions.SO_KEEPALIVE).equals(true)
                ? new Retransmission.Plan(idle, interval, idle + (long) interval * count)
                : null;
    }

    void connect(InetSocketAddress address) {
        if (host.network().mayBeReal(address)) {
            denied = host.unknown(address);
        }
        attach(host.network().connect(host.node(), bound, address));
    }

    /** Throws unless the other end has accepted the connection. */
    void requireEstablished() throws ConnectException {
        if (!connection.isEstablished()) {
            throw new ConnectException(host.network().mayBeReal(connection.remote)
                    ? "Connection refused: no simulated node or service listens at " + connection.remote
                            + (denied ? " " + UncontrolledBehavior.REFUSED : "")
                    : "Connection refused");
        }
    }

    void close() {
        closed = true;
        if (listener != null) {
            host.network().remove(listener);
            backlog.forEach(Connection::abort);
            backlog.clear();
        } else if (connection != null) {
            if (options.get(StandardSocketOptions.SO_LINGER).equals(0)) {
                connection.abort();
            }
            connection.close();
        }
        changed();
    }
}
