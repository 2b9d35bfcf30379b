package dev.heddle.jvm.net;

import java.io.IOException;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.Channel;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.util.function.BooleanSupplier;

/** A simulated channel, as a selector sees it. */
interface Selectable extends Channel {

    SocketState state();

    /** Returns the operations that would not wait now, as bits of {@link SelectionKey}. */
    int readyOps();

    boolean isBlocking();

    /** Throws if the channel is closed. In blocking mode, waits until a condition holds. */
    default void awaitIfBlocking(BooleanSupplier condition) throws IOException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        } else if (isBlocking() && !state().await(condition, WaitQueue.FOREVER)) {
            close();
            throw new ClosedByInterruptException();
        } else if (!isOpen()) {
            throw new AsynchronousCloseException();
        }
    }
}
