package dev.heddle.jvm.net;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.channels.AlreadyBoundException;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.IllegalBlockingModeException;
import java.nio.channels.NetworkChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.UnresolvedAddressException;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** The state and behavior shared by simulated selectable channels. */
interface Selectable extends NetworkChannel {

    SocketState state();

    /** Returns the operations that would not block now, as {@link SelectionKey} bits. */
    int readyOps();

    boolean isBlocking();

    @Override
    default <T> T getOption(SocketOption<T> name) throws IOException {
        return openState().options.get(name);
    }

    @Override
    default Set<SocketOption<?>> supportedOptions() {
        return state().options.supported();
    }

    /** Returns the state, or throws if the channel is closed. */
    default SocketState openState() throws ClosedChannelException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        return state();
    }

    default void requireBlocking() {
        if (!isBlocking()) {
            throw new IllegalBlockingModeException();
        }
    }

    /** Binds the channel to an address, or to any free port if the address is null. */
    default void bindOnce(SocketAddress local) throws IOException {
        if (openState().local() != null) {
            throw new AlreadyBoundException();
        } else if (local instanceof InetSocketAddress address && address.isUnresolved()) {
            throw new UnresolvedAddressException();
        }
        state().bind(local);
    }

    /**
     * Waits until a condition holds, if the channel is in blocking mode. Closes the channel if the thread is
     * interrupted, and throws if the channel is closed. Returns false on timeout.
     *
     * @param timeoutMillis 0 for no timeout
     */
    default boolean awaitIfBlocking(BooleanSupplier condition, int timeoutMillis) throws IOException {
        SocketState state = openState();
        if (!isBlocking()) {
            return true;
        }
        boolean holds = state.await(condition, timeoutMillis);
        if (Thread.currentThread().isInterrupted()) {
            close();
            throw new ClosedByInterruptException();
        } else if (!isOpen()) {
            throw new AsynchronousCloseException();
        }
        return holds;
    }
}
