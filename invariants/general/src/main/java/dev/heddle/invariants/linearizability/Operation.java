package dev.heddle.invariants.linearizability;

import dev.heddle.harness.invariant.Reply;
import java.util.Objects;

/**
 * A single client operation. Times are positions in the history, so they only show the order of events.
 *
 * @param client the client that sent the command
 * @param command the text of the command
 * @param invokedAt the time when the command was first sent
 * @param repliedAt the time of the reply, or {@link #PENDING}
 * @param reply the reply, or null while the operation is pending
 */
record Operation(String client, String command, int invokedAt, int repliedAt, Reply reply) {
    /** The time of a missing reply. The operation may take effect at any time, or never. */
    static final int PENDING = Integer.MAX_VALUE;

    Operation {
        Objects.requireNonNull(command, "command");
        if (repliedAt <= invokedAt || (repliedAt == PENDING) != (reply == null)) {
            throw new IllegalArgumentException("a reply must follow its invocation: " + client + " invoked " + command
                    + " at " + invokedAt + " and received " + reply + " at " + repliedAt);
        }
    }

    /** Returns an operation without a reply. */
    static Operation pending(String client, String command, int invokedAt) {
        return new Operation(client, command, invokedAt, PENDING, null);
    }

    /** Returns a copy with a reply. */
    Operation replied(int at, Reply reply) {
        return new Operation(client, command, invokedAt, at, reply);
    }

    /** Returns a copy without the reply. Every order that explains this operation also explains the copy. */
    Operation relaxed() {
        return pending(client, command, invokedAt);
    }

    boolean isPending() {
        return repliedAt == PENDING;
    }
}
