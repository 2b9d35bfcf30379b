package dev.heddle.api.akka;

import dev.heddle.api.NodeSpec;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A node that is a top-level actor. Created by {@link Actors#node}. The methods return changed copies.
 *
 * @param factory creates the actor at each start of the node
 * @param firstMessages create the messages that the actor receives at each start
 * @param stateOwner the class that the actor must have for its state to be read
 * @param reader reads the state from the live actor
 * @param <A> the type of the actor
 * @param <S> the type of the state
 */
public record ActorSpec<A, S>(String name, ActorFactory<A> factory, List<Function<NodeContext, Object>> firstMessages,
        Class<?> stateOwner, Function<Object, S> reader) implements NodeSpec<S> {

    /**
     * Sets the state that properties and reports see; by default the actor itself with its fields. It is read after
     * each step of the node. Reports show the components of a record, and any other value as {@code state}.
     */
    @SuppressWarnings("unchecked")
    public <T> ActorSpec<A, T> state(Function<A, T> read) {
        return new ActorSpec<>(name, factory, firstMessages, Object.class, live -> read.apply((A) live));
    }

    /**
     * Sets the state of a typed actor, see {@link #state(Function)}.
     *
     * @param type the class of the behavior, or of the state that a persistent actor stores; while the class differs,
     *     the node has no state
     */
    public <B, T> ActorSpec<A, T> state(Class<B> type, Function<B, T> read) {
        return new ActorSpec<>(name, factory, firstMessages, type, live -> read.apply(type.cast(live)));
    }

    /** Adds a message that the node's actor receives at each start of the node, before any other. */
    public ActorSpec<A, S> receivesFirst(Function<NodeContext, Object> message) {
        return new ActorSpec<>(name, factory, Stream.concat(firstMessages.stream(), Stream.of(message)).toList(),
                stateOwner, reader);
    }
}
