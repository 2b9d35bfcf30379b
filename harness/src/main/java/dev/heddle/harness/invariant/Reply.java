package dev.heddle.harness.invariant;

/**
 * The contents of a reply to a client.
 *
 * @param text the reply in traces and explanations
 * @param value the reply for the target's own invariants; the engine does not look at it
 * @param error true if the reply only says that the system has failed, like the HTTP status 503
 * @param rejection true if the reply only says that the request was wrong, like the HTTP statuses 302 and 404
 */
public record Reply(String text, Object value, boolean error, boolean rejection) {
    /** Creates a reply that is a string, and not an error. */
    public Reply(String text) {
        this(text, text, false, false);
    }
}
