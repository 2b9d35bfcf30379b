package dev.heddle.akka.actor;

import akka.actor.ActorRef;
import akka.actor.Nobody$;
import akka.actor.typed.javadsl.Adapter;
import dev.heddle.api.Client;
import dev.heddle.system.codec.Addresses;
import java.util.List;

/** A client whose address is an actor. */
public record ActorClient(ActorRef ref) implements Client {

    /** Returns the actor reference types. Akka Typed may be missing from the classpath. */
    public static Addresses addresses() {
        Client nobody = new ActorClient(Nobody$.MODULE$);
        try {
            return new Addresses(List.of(ActorRef.class, Class.forName("akka.actor.typed.ActorRef")), nobody);
        } catch (ClassNotFoundException withoutTypedActors) {
            return new Addresses(List.of(ActorRef.class), nobody);
        }
    }

    @Override
    public <R> R address(Class<R> type) {
        return type.cast(type == ActorRef.class ? ref : Adapter.toTyped(ref));
    }
}
