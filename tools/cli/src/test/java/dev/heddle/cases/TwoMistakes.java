package dev.heddle.cases;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import dev.heddle.api.Scenario;

/** A service with a frequent and a rare exception. */
final class TwoMistakes {

    private static final class Service extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("frequent", command -> {
                throw new IllegalStateException("frequent");
            }).matchEquals("rare", command -> {
                throw new IllegalArgumentException("rare");
            }).matchAny(command -> getSender().tell("done", getSelf())).build();
        }
    }

    private static Scenario service() {
        return Scenario.of(node("n1", n -> new Service()));
    }

    Scenario both() {
        return service().clientsSend(
                rng -> rng.between(1, 4) > 1 ? "go" : rng.between(1, 20) == 1 ? "rare" : "frequent");
    }

    Scenario situations() {
        return service().clientsSend(rng -> "go")
                .sometimes("answered", s -> s.replies(String.class).contains("done"))
                .sometimes("refused", s -> s.replies(String.class).contains("no"));
    }
}
