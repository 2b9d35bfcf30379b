package dev.heddle.benchmarks;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import dev.heddle.api.Scenario;

/** A system whose failure needs two commands, however many others come between them. */
final class TillScenario {
    static final class Till extends AbstractActor {
        private int sales;
        private int closings;

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("sell", _ -> getSender().tell(++sales, getSelf()))
                    .matchEquals("close", _ -> getSender().tell(++closings, getSelf())).build();
        }
    }

    Scenario scenario() {
        var till = node("till", _ -> new Till());
        return Scenario.of(till).clientsSend(till, rng -> rng.chance(0.1) ? "close" : "sell")
                .always("closes-once", s -> s.of(till).closings < 2);
    }
}
