package dev.heddle.benchmarks;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.Props;
import java.util.function.Supplier;

/** An actor that forwards every token to the next actor in a ring. */
final class RingActor extends AbstractActor {
    private final Supplier<ActorRef> neighbour;
    private final long[] delivered;
    private ActorRef next;

    private enum Token {
        TOKEN
    }

    private RingActor(Supplier<ActorRef> neighbour, long[] delivered) {
        this.neighbour = neighbour;
        this.delivered = delivered;
    }

    /** @param delivered a one-element array that counts the deliveries of the whole ring */
    static Props props(Supplier<ActorRef> neighbour, long[] delivered) {
        return Props.create(RingActor.class, () -> new RingActor(neighbour, delivered));
    }

    /** Sends a token to itself, as the neighbour may not exist yet. */
    @Override
    public void preStart() {
        getSelf().tell(Token.TOKEN, getSelf());
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder().match(Token.class, this::pass).build();
    }

    private void pass(Token token) {
        if (next == null) {
            next = neighbour.get();
        }
        delivered[0]++;
        next.tell(token, getSelf());
    }
}
