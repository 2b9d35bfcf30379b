package dev.heddle.api.akka;

import java.io.Serializable;

/**
 * A function that creates a node's actor. It is serializable, so that Heddle can look up the actor's class before
 * it creates one.
 *
 * @param <A> a subclass of {@code Actor}, the {@code Behavior} of a typed actor, or {@code Props}
 */
@FunctionalInterface
public interface ActorFactory<A> extends Serializable {
    /** Returns a new actor each time the node starts. */
    A create(NodeContext node) throws Exception;
}
