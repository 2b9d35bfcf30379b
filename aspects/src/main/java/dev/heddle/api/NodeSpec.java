package dev.heddle.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * A node of a scenario: its name, its actor, and the state that properties and reports see. Created by
 * {@link Scenario#node}. The methods return changed copies.
 *
 * @param <A> the type of the actor
 * @param <S> the type of the state
 */
public sealed class NodeSpec<A, S> permits ProcessSpec {
    final String name;
    final ActorFactory<A> actor;
    final List<Function<NodeContext, Object>> firstMessages;
    /** The class of the actor that the state is read from, or null for any. */
    final Class<?> stateOwner;
    /** Null if the state is the actor itself. */
    final Function<Object, S> state;
    /** The path of the actor that receives commands, relative to the node's actor; empty for the node's actor. */
    final String receiver;

    private NodeSpec(String name, ActorFactory<A> actor, List<Function<NodeContext, Object>> firstMessages,
            Class<?> stateOwner, Function<Object, S> state, String receiver) {
        this.name = name;
        this.actor = actor;
        this.firstMessages = List.copyOf(firstMessages);
        this.stateOwner = stateOwner;
        this.state = state;
        this.receiver = receiver;
    }

    NodeSpec(String name) {
        this(Objects.requireNonNull(name, "name"), node -> null, List.of(), null, null, "");
    }

    static <A> NodeSpec<A, A> of(String name, ActorFactory<A> actor) {
        return new NodeSpec<>(Objects.requireNonNull(name, "name"), Objects.requireNonNull(actor, "actor"), List.of(),
                null, null, "");
    }

    /** Returns the name in schedules and reports. */
    public String name() {
        return name;
    }

    /**
     * Sets the state that properties and reports see; by default the actor itself with its fields. It is read after
     * each step of the node. Reports show the components of a record, and any other value as {@code state}.
     *
     * @param read reads the state from the live actor
     */
    @SuppressWarnings("unchecked")
    public <T> NodeSpec<A, T> state(Function<A, T> read) {
        return new NodeSpec<>(name, actor, firstMessages, null, live -> read.apply((A) live), receiver);
    }

    /**
     * Sets the state of a typed actor, see {@link #state(Function)}.
     *
     * @param type the class of the behavior, or of the state that a persistent actor stores; while the class differs,
     *     the node has no state
     */
    public <B, T> NodeSpec<A, T> state(Class<B> type, Function<B, T> read) {
        return new NodeSpec<>(name, actor, firstMessages, type, live -> read.apply(type.cast(live)), receiver);
    }

    /** Adds a message that the node's actor receives at each start of the node, before any other. */
    public NodeSpec<A, S> receivesFirst(Function<NodeContext, Object> message) {
        List<Function<NodeContext, Object>> messages = new ArrayList<>(firstMessages);
        messages.add(message);
        return new NodeSpec<>(name, actor, messages, stateOwner, state, receiver);
    }

    /**
     * Returns a copy whose commands go to a child actor.
     *
     * @param path the path below the node's top-level actor, such as {@code worker} or {@code carts/cart-1}; for
     *     a process, the whole path of an actor, such as {@code /user/shop}
     */
    public NodeSpec<A, S> child(String path) {
        return new NodeSpec<>(name, actor, firstMessages, stateOwner, state, path.replaceFirst("^/", ""));
    }
}
