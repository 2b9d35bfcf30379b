package dev.heddle.api;

import java.util.function.Consumer;

/**
 * The way in which a session learns that its code has {@linkplain HttpReply#expect expected} a reply's status. It is
 * public only so that Heddle can listen; scenarios do not use it.
 */
@Experimental
public final class ExpectedStatus {
    private static final ThreadLocal<Consumer<HttpReply>> LISTENER = ThreadLocal.withInitial(() -> reply -> {});

    private ExpectedStatus() {}

    /** Sets the listener for the calling thread. */
    public static void listen(Consumer<HttpReply> listener) {
        LISTENER.set(listener);
    }

    static void report(HttpReply reply) {
        LISTENER.get().accept(reply);
    }
}
