package dev.heddle.harness.delivery;

/**
 * An answer to a client. It arrives at once, so it is not an event.
 *
 * @param operation the number of the answered operation, or {@link #NO_OPERATION}
 * @param error true if the answer only says that the system has failed, like the HTTP status 503
 */
public record Response(Endpoint from, Endpoint client, int operation, String text, boolean error) {
    /** The number that stands for no operation. */
    public static final int NO_OPERATION = -1;

    /** Creates an answer that is not an error. */
    public Response(Endpoint from, Endpoint client, int operation, String text) {
        this(from, client, operation, text, false);
    }
}
