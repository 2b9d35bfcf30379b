package dev.heddle.cases;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import dev.heddle.api.Scenario;

/** An actor whose first command throws, and which never finishes the next. */
final class HangAfterMistake {
    private static final class Counter extends AbstractActor {
        private long count;

        @Override
        public void postRestart(Throwable reason) {
            getContext().become(receiveBuilder().matchAny(command -> computeForEver()).build());
        }

        private void computeForEver() {
            while (count >= 0) {
                count = (count + 1) % 1_000_000_007L;
            }
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(command -> {
                throw new IllegalStateException("no cache");
            }).build();
        }
    }

    Scenario scenario() {
        return Scenario.of(node("n1", n -> new Counter())).clientsSend(rng -> "next");
    }
}
