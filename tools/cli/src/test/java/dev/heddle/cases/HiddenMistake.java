package dev.heddle.cases;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import akka.actor.Props;
import dev.heddle.api.Scenario;

/** A counter whose first command always throws, and which skips a number later. */
final class HiddenMistake {

    private static final class Counter extends AbstractActor {
        private int count;

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(command -> next()).build();
        }

        private void next() {
            if (count == 0) {
                getContext().actorOf(Props.create(Cache.class, Cache::new)).tell("load", getSelf());
            }
            count += count == 8 ? 2 : 1;
            getSender().tell(count, getSelf());
        }
    }

    private static final class Cache extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(command -> {
                throw new IllegalStateException("no cache");
            }).build();
        }
    }

    Scenario scenario() {
        return Scenario.of(node("n1", n -> new Counter())).clientsSend(rng -> "next")
                .always("never-ten", s -> !s.replies(Integer.class).contains(10));
    }
}
