package dev.heddle.invariants.linearizability;

import dev.heddle.harness.invariant.Reply;

/** A classifier for the replies that clients receive. */
@FunctionalInterface
public interface Replies {
    /** The effect of an operation, according to its reply. */
    enum Meaning {
        /** The operation took effect, and the reply is its result. */
        RESULT,
        /** The operation had no effect and never will. */
        REFUSAL,
        /** The operation may have taken effect, may still do so, or may never do so. */
        UNKNOWN
    }

    Meaning of(Reply reply);
}
