package dev.heddle.api.internal;

import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.invariant.Violation;

/**
 * The result of a session, as the value of its {@link Reply}. Properties do not get it as an answer.
 *
 * @param last the session's result: an error that it has ignored, or else the answer to its last call; null if it
 *     has made no call
 * @param thrown the exception that has ended the session, or null
 * @param violation null unless that exception is a failure of the application
 */
public record SessionEnd(Reply last, Throwable thrown, Violation violation) {
    /** The id of the invariant that clients' assertions hold. */
    public static final String INVARIANT = "client-assertions";

    /** Returns the reply, which is an error if the session has thrown, or its last call has failed. */
    public Reply reply(String text) {
        return new Reply(text, this, thrown != null || last != null && last.error(), last != null && last.rejection());
    }
}
