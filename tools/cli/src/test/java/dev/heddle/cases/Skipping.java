package dev.heddle.cases;

import static dev.heddle.api.Property.repliesToEachCommand;
import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import dev.heddle.api.Scenario;
import java.time.Duration;

/** An actor that throws instead of answering, which violates two invariants. */
final class Skipping {
    private static final class Closed extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(command -> {
                throw new IllegalStateException("closed");
            }).build();
        }
    }

    Scenario throwing() {
        return Scenario.of(node("n1", n -> new Closed()))
                .clientsSend(rng -> "buy")
                .check(repliesToEachCommand(Duration.ofSeconds(1)));
    }

    Scenario skipping() {
        return throwing().skipProperties("no-uncaught-exception");
    }

    Scenario misspelt() {
        return throwing().skipProperties("no-uncaught-exceptoin");
    }
}
