package dev.heddle.harness.world.delivery;

import dev.heddle.harness.invariant.Reply;

/**
 * A reply to a client. It arrives immediately, so it is not an event.
 *
 * @param operation the number of the operation being replied to, or {@link #NO_OPERATION}
 */
public record Response(Endpoint from, Endpoint client, int operation, Reply reply) {
    /** The sentinel value for no operation. */
    public static final int NO_OPERATION = -1;

    public String text() {
        return reply.text();
    }
}
