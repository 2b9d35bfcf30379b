package dev.heddle.harness.delivery;

import dev.heddle.harness.invariant.Reply;

/**
 * A reply to a client. It arrives at once, so it is not an event.
 *
 * @param operation the number of the answered operation, or {@link #NO_OPERATION}
 */
public record Response(Endpoint from, Endpoint client, int operation, Reply reply) {
    /** The number that stands for no operation. */
    public static final int NO_OPERATION = -1;

    public String text() {
        return reply.text();
    }
}
