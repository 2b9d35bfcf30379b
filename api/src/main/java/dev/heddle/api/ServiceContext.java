package dev.heddle.api;

import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The network between the nodes and a {@link Service}. */
@Experimental
public interface ServiceContext {

    /**
     * Sends a request or an answer between the node whose code is running and the service. The stage completes in a
     * later step of that node, and never if the node crashes first. The fault {@code slow-service} delays the stage,
     * and the fault {@code service} fails it.
     *
     * @param text the name of the step in schedules; it must be the same in every run
     */
    CompletionStage<Void> transmit(String text);

    /**
     * Accepts the nodes' TCP connections to an address. Bytes arrive at once; use {@link #transmit} to add latency.
     *
     * @param accepts gets the service's end of each new connection; null to refuse all connections
     */
    void listen(String host, int port, @Nullable Consumer<Peer> accepts);

    /** Runs code when the node whose code is running crashes, for example to end its session. */
    void onCrash(Runnable cleanup);

    /** The service's end of a TCP connection. No method waits. */
    @Experimental
    interface Peer {

        /** Sets the code that runs when bytes have arrived, or the node has closed its end. */
        void onChange(Runnable listener);

        /** Removes and returns the bytes that have arrived. */
        byte[] takeBytes();

        /** Returns true if no more bytes will arrive. */
        boolean hasInputEnded();

        /** Sends bytes to the node. */
        void writeAll(byte[] bytes);

        /** Closes the connection after the bytes that were written. */
        void close();

        /** Resets the connection. */
        void abort();
    }
}
