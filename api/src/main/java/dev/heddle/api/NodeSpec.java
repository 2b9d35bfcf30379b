package dev.heddle.api;

import dev.heddle.api.internal.ChildActor;

/**
 * A node of a scenario: a {@linkplain Scenario#process process}, or an actor from {@code Actors.node}.
 *
 * @param <S> the type of the state that properties read
 */
public interface NodeSpec<S> {

    /** Returns the name in schedules and reports. */
    String name();

    /**
     * Returns the node with one of its actors as the receiver of commands, to pass to {@link Scenario#clientsSend}.
     *
     * @param path the path below the node's top-level actor, such as {@code worker} or {@code carts/cart-1}; for
     *     a process, the whole path of an actor, such as {@code /user/shop}
     */
    default NodeSpec<S> child(String path) {
        return new ChildActor<>(name(), path.replaceFirst("^/", ""));
    }
}
