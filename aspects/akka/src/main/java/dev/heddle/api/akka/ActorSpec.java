package dev.heddle.api.akka;

import dev.heddle.api.Experimental;
import dev.heddle.api.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * A node that is a top-level actor. Created by {@link Actors#node}. Each method changes this object and returns it.
 *
 * @param <A> the type of the actor
 * @param <S> the type of the state
 */
public final class ActorSpec<A, S> implements NodeSpec.Actor<S> {
    private final String name;
    private Settings settings;

    /**
     * The description of the actor. It is public only so that Heddle can read it.
     *
     * @param factory creates the actor each time the node starts
     * @param firstMessages create the messages that the actor receives each time it starts
     * @param stateOwner the class that the actor must have for its state to be read
     * @param reader reads the state from the live actor
     */
    @Experimental
    public record Settings(ActorFactory<?> factory, List<Function<NodeContext, Object>> firstMessages,
            Class<?> stateOwner, Function<Object, ?> reader) {
        public static Settings of(NodeSpec<?> actor) {
            return ((ActorSpec<?, ?>) actor).settings;
        }
    }

    ActorSpec(String name, ActorFactory<A> factory) {
        this.name = name;
        settings = new Settings(factory, new ArrayList<>(), Object.class, live -> live);
    }

    @Override
    public String name() {
        return name;
    }

    /**
     * Sets the state that properties and reports see; by default the actor itself with its fields. It is read after
     * each step of the node. Reports show the components of a record, and any other value as {@code state}.
     */
    @SuppressWarnings("unchecked")
    public <T> ActorSpec<A, T> state(Function<A, T> read) {
        return state(Object.class, live -> read.apply((A) live));
    }

    /**
     * Sets the state of a typed actor; see {@link #state(Function)}.
     *
     * @param type the class of the behavior, or of the state that a persistent actor stores; the node has no state
     *     while the actual class does not match
     */
    @SuppressWarnings("unchecked")
    public <B, T> ActorSpec<A, T> state(Class<B> type, Function<B, T> read) {
        settings = new Settings(settings.factory, settings.firstMessages, type, live -> read.apply(type.cast(live)));
        return (ActorSpec<A, T>) this;
    }

    /** Adds a message that the node's actor receives before any other each time the node starts. */
    public ActorSpec<A, S> receivesFirst(Function<NodeContext, Object> message) {
        settings.firstMessages.add(message);
        return this;
    }
}
