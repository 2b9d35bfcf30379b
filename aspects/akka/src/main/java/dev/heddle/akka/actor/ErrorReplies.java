package dev.heddle.akka.actor;

import akka.actor.Status;
import dev.heddle.system.reflection.Internals;
import scala.util.Try;

/** A check for replies that merely report a system failure. */
final class ErrorReplies {
    private static final String STATUS_REPLY = "akka.pattern.StatusReply";

    private ErrorReplies() {}

    /**
     * Returns true for a failure with an exception. A {@code StatusReply} error that contains only a string is an
     * application-level rejection, such as "sold out".
     */
    static boolean isError(Object reply) {
        if (reply instanceof Status.Failure || reply instanceof Throwable || reply instanceof scala.util.Failure) {
            return true;
        } else if (reply.getClass().getName().equals(STATUS_REPLY)) {
            // Compare by name, because early versions of Akka 2.6 do not have these classes.
            Try<?> status = Internals.read(reply, Try.class);
            return status.isFailure() && !status.failed().get().getClass().getName().startsWith(STATUS_REPLY);
        }
        return false;
    }

    /** Returns true for an application-level rejection; see {@link #isError}. */
    static boolean isRefusal(Object reply) {
        return reply.getClass().getName().equals(STATUS_REPLY) && Internals.read(reply, Try.class).isFailure()
                && !isError(reply);
    }
}
