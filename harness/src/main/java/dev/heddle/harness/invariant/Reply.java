package dev.heddle.harness.invariant;

/**
 * The contents of a reply to a client.
 *
 * @param text the reply as shown in traces and explanations
 * @param value the reply for the target's own invariants; the engine does not look at it
 * @param error true if the reply only reports a system failure, like HTTP status 503
 * @param rejection true if the reply only reports an incorrect request, like HTTP statuses 302 and 404
 */
public record Reply(String text, Object value, boolean error, boolean rejection) {
    /** Creates a non-error reply from a string. */
    public Reply(String text) {
        this(text, text, false, false);
    }
}
