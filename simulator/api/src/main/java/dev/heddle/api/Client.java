package dev.heddle.api;

/** A client to which replies can be sent. {@code Actors.ref} and {@code Actors.typedRef} turn it into an actor. */
public interface Client {

    /** Returns the client's address as an actor library's reference type, such as an {@code ActorRef}. */
    <R> R address(Class<R> type);
}
