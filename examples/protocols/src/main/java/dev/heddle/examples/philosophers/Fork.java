package dev.heddle.examples.philosophers;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import java.util.ArrayDeque;
import java.util.Deque;

/** A fork, given to one philosopher at a time in request order. */
final class Fork extends AbstractActor {
    /** The messages between a fork and its philosophers. */
    enum Word {
        /** A philosopher requests the fork. */
        TAKE,
        /** The philosopher has received the fork. */
        TAKEN,
        /** The philosopher returns the fork. */
        PUT_DOWN
    }

    /** The philosopher holding the fork, followed by the waiting philosophers. */
    private final Deque<ActorRef> line = new ArrayDeque<>();

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .matchEquals(Word.TAKE, take -> {
                    line.add(getSender());
                    if (line.size() == 1) {
                        give();
                    }
                })
                .matchEquals(Word.PUT_DOWN, putDown -> {
                    line.remove();
                    give();
                })
                .build();
    }

    private void give() {
        if (!line.isEmpty()) {
            line.peek().tell(Word.TAKEN, getSelf());
        }
    }
}
