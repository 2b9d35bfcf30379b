package dev.heddle.examples.bugs;

import akka.actor.Props;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Adapter;
import dev.heddle.api.Client;
import dev.heddle.api.Setup;
import dev.heddle.api.akka.Actors;

/** Base class for scenarios with a single typed actor. Each command carries a reply-to reference. */
abstract class TypedActor extends OneActor {
    /** A command with the address of the client. */
    record Request(String text, akka.actor.typed.ActorRef<String> client) {
        boolean is(String word) {
            return text.startsWith(word);
        }

        void answer() {
            client.tell("done: " + text);
        }
    }

    TypedActor(int maxCommands, String... words) {
        super(maxCommands, words);
    }

    /** Returns the behavior of the actor under test. */
    abstract Behavior<?> behavior(Setup setup);

    @Override
    final Props props(Setup setup) {
        return Adapter.props(() -> behavior(setup));
    }

    @Override
    public final Object message(String text, Client client) {
        return new Request(text, Actors.typedRef(client));
    }
}
