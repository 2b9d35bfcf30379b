package dev.heddle.system.command;

import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.invariant.Violation;

/**
 * The result of a session, as the value of its {@link Reply}. Properties do not see it as a reply.
 *
 * @param result an error that the session ignored, or else the reply to its last call, or null
 * @param thrown the exception that ended the session, or null
 * @param violation null unless that exception is an application failure
 */
public record SessionEnd(Reply result, Throwable thrown, Violation violation) {
    /** The id of the invariant that clients' assertions hold. */
    public static final String INVARIANT = "client-assertions";

    /** Returns the reply, which is an error if the session threw or its result is an error. */
    public Reply reply(String text) {
        if (result == null) {
            return new Reply(text, this, thrown != null, Reply.NO_STATUS);
        }
        return new Reply(text, this, thrown != null || result.error(), result.status());
    }
}
