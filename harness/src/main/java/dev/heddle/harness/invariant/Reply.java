package dev.heddle.harness.invariant;

import java.net.HttpURLConnection;

/**
 * The contents of a reply to a client.
 *
 * @param text the reply as shown in traces and explanations
 * @param value the reply for the target's own invariants; the engine does not look at it
 * @param error true if the reply only reports a system failure, like HTTP status 503
 * @param status the HTTP status, {@link #REFUSAL} or {@link #NO_STATUS}
 */
public record Reply(String text, Object value, boolean error, int status) {
    public static final int NO_STATUS = 0;
    /** The status of a message that turns a command away, such as an error in a {@code StatusReply}. */
    public static final int REFUSAL = -1;

    /** Creates a non-error reply from a string. */
    public Reply(String text) {
        this(text, text, false, NO_STATUS);
    }

    /** Returns true if the request was turned away, as with the HTTP statuses 302 and 404. */
    public boolean rejection() {
        return status == REFUSAL || (status >= 300 && status < 500);
    }

    public Reply asRefusal() {
        return new Reply(text, value, error, REFUSAL);
    }

    /** Returns true if the reply turns its request away, or has any HTTP status of 400 or above. */
    public boolean isRefusal() {
        return status == REFUSAL || status >= HttpURLConnection.HTTP_BAD_REQUEST;
    }
}
