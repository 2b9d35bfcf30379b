package dev.heddle.invariants.linearizability;

import dev.heddle.harness.invariant.Reply;

/**
 * The sequential specification of the data: the effect and the reply of each operation on a single copy.
 *
 * @param <S> the state: immutable, with {@code equals} and {@code hashCode}
 */
public interface SequentialSpec<S> {
    /** Returns the state before the first operation. */
    S initial();

    /**
     * Performs an operation.
     *
     * @param reply the reply to the client, or null if it is unknown and any reply is acceptable
     * @return the state afterwards, or null if the reply is wrong in this state
     */
    S step(S state, String command, Reply reply);

    /**
     * Returns the part of the data that an operation concerns, such as the key in {@code put k v}. Operations on
     * different parts must not affect each other: each part is checked separately and starts in {@link #initial()}.
     */
    default String part(String command) {
        return "";
    }
}
