package dev.heddle.api;

import org.jspecify.annotations.Nullable;

/**
 * A model of each command's effect and reply on a single copy of the data.
 *
 * @param <S> the state of the data: immutable, with {@code equals} and {@code hashCode}
 */
@FunctionalInterface
public interface SequentialModel<S> {
    /**
     * Performs a command.
     *
     * @param command the message that the client sent
     * @param reply the object that the client received, or null if it is unknown and any reply is acceptable
     * @return the state afterwards, or null if the reply is wrong in this state
     */
    @Nullable
    S step(S state, Object command, @Nullable Object reply);
}
