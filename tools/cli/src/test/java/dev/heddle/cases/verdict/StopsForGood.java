package dev.heddle.cases.verdict;

import static dev.heddle.api.Property.repliesToEachCommand;
import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import dev.heddle.api.Scenario;
import java.time.Duration;

/** A service that answers its first command and then stops itself. */
final class StopsForGood {
    private static final class Once extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(command -> {
                getSender().tell("done", getSelf());
                getContext().stop(getSelf());
            }).build();
        }
    }

    Scenario once() {
        return Scenario.of(node("n1", n -> new Once()))
                .clientsSend(rng -> "go")
                .check(repliesToEachCommand(Duration.ofSeconds(5)));
    }
}
