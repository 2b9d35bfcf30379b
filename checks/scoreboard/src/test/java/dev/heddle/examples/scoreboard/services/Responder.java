package dev.heddle.examples.scoreboard.services;

import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.pattern.Patterns;

/** An actor that passes each number to an asynchronous handler, and replies with the result. */
final class Responder extends AbstractActor {
    static final String PATH = "/user/responder";

    private final LongFunction<CompletionStage<?>> handler;

    record Request(long number) {}

    Responder(LongFunction<CompletionStage<?>> handler) {
        this.handler = handler;
    }

    /** Starts an actor system that has a responder at {@link #PATH}. */
    static void start(LongFunction<CompletionStage<?>> handler) {
        ActorSystem.create("service").actorOf(Props.create(Responder.class, () -> new Responder(handler)), "responder");
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder().match(Request.class, request -> Patterns
                .pipe(handler.apply(request.number()), getContext().getDispatcher()).to(getSender())).build();
    }
}
