package dev.heddle.api;

import org.jspecify.annotations.Nullable;

/**
 * The effect and the reply of each command on a single copy of the data.
 *
 * @param <S> the state of the data: immutable, with {@code equals} and {@code hashCode}
 */
@FunctionalInterface
public interface SequentialModel<S> {
    /**
     * Performs a command.
     *
     * @param command the message that the client sent
     * @param reply the object that the client got, or null if it is unknown and any reply is right
     * @return the state afterwards, or null if the reply is wrong in this state
     */
    @Nullable
    S step(S state, Object command, @Nullable Object reply);
}
