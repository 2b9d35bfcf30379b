package dev.heddle.harness.world.delivery;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A client's command or a session's call, as the cause of other work. Each message, timer and task inherits the request
 * of the code that creates it.
 *
 * <p>A background loop that a request has woken once would inherit it forever, so a request expires.
 */
public final class ClientRequest {
    /** The cause of the startup and of background work. */
    public static final ClientRequest NONE = new ClientRequest(0, () -> "", 0);

    /**
     * The lifetime after a reply. It covers the work that a handler leaves behind, but ends before the next round of a
     * loop with a period of one second. It is not a round number, so that few timers are due just as it ends.
     */
    private static final long AFTER_REPLY_NANOS = TimeUnit.MILLISECONDS.toNanos(700);
    private static final long WITHOUT_REPLY_NANOS = TimeUnit.SECONDS.toNanos(100);

    private final int number;
    private final Supplier<String> kind;
    private long expiryNanos;
    private boolean replied;

    /** @param kind computes the kind of request, which few executions need */
    public ClientRequest(int number, Supplier<String> kind, long nowNanos) {
        this.number = number;
        this.kind = kind;
        expiryNanos = nowNanos + WITHOUT_REPLY_NANOS;
    }

    /** Returns the 1-based position among the requests of the execution. */
    public int number() {
        return number;
    }

    /** Returns the request without its values, such as {@code POST /orders/*}. */
    public String kind() {
        return kind.get();
    }

    /** Records the first reply. */
    public void reply(long nowNanos) {
        replied = true;
        expiryNanos = nowNanos + AFTER_REPLY_NANOS;
    }

    public boolean hasReply() {
        return replied;
    }

    /** Returns true if a client is waiting for the reply. */
    public boolean isOpen() {
        return this != NONE && !replied;
    }

    boolean hasExpired(long nowNanos) {
        return nowNanos > expiryNanos;
    }
}
