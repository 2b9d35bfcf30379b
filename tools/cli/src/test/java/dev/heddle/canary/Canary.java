package dev.heddle.canary;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import dev.heddle.api.Scenario;
import java.util.List;
import java.util.function.Supplier;

/** Two nodes. On each command, one misbehaves and sends the result to the other. */
abstract class Canary {
    private final Supplier<Object> misbehaviour;

    Canary(Supplier<Object> misbehaviour) {
        this.misbehaviour = misbehaviour;
    }

    final Scenario canary() {
        var a = node("a", n -> new Teller(n.ref("b"), misbehaviour));
        var b = node("b", n -> new Teller(n.ref("a"), misbehaviour));
        return Scenario.of(a, b).clientsSend(List.of(a, b), rng -> "go");
    }

    private static final class Teller extends AbstractActor {
        private final ActorRef peer;
        private final Supplier<Object> misbehaviour;

        private Teller(ActorRef peer, Supplier<Object> misbehaviour) {
            this.peer = peer;
            this.misbehaviour = misbehaviour;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("go", go -> peer.tell("got " + misbehaviour.get(), getSelf()))
                    .matchAny(told -> {})
                    .build();
        }
    }
}
