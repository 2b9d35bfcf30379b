package dev.heddle.api;

import akka.actor.ActorRef;
import akka.actor.typed.javadsl.Adapter;

/** A client, as the receiver of answers. */
public final class Client {
    private final ActorRef ref;

    public Client(ActorRef ref) {
        this.ref = ref;
    }

    /** Returns the client's address. Classic actors find it in {@code getSender()}, too. */
    public ActorRef ref() {
        return ref;
    }

    /** Returns the client's address for messages to typed actors. */
    public <M> akka.actor.typed.ActorRef<M> typedRef() {
        return Adapter.toTyped(ref);
    }
}
