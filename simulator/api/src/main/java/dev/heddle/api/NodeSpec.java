package dev.heddle.api;

/**
 * A node in a scenario: a {@linkplain Scenario#process process}, or an actor from {@code Actors.node}.
 *
 * @param <S> the type of the state that properties read
 */
public interface NodeSpec<S> {

    /** Returns the name used in schedules and reports. */
    String name();

    /**
     * Returns a command receiver for one of this node's actors, to pass to {@link Scenario#clientsSend}.
     *
     * @param path the path below the node's top-level actor, such as {@code worker} or {@code carts/cart-1}; for
     *     a process, the full path of an actor, such as {@code /user/shop}
     */
    default NodeSpec<S> child(String path) {
        return new Child<>(name(), path.replaceFirst("^/", ""));
    }

    /** A node that is a top-level actor. */
    interface Actor<S> extends NodeSpec<S> {}

    /**
     * An actor within a node, used as a command receiver.
     *
     * @param name the name of the node
     * @param path the path of the actor, without its leading slash
     */
    record Child<S>(String name, String path) implements NodeSpec<S> {}
}
