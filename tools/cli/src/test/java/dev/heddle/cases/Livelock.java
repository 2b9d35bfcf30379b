package dev.heddle.cases;

import static dev.heddle.api.Property.repliesToEachCommand;
import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import dev.heddle.api.Scenario;
import java.time.Duration;

/** An actor that passes a request to itself forever, so that a recovery phase never finishes. */
public final class Livelock {
    private static final class Forwarder extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(request -> getSelf().forward(request, getContext())).build();
        }
    }

    Scenario forwarder() {
        return Scenario.of(node("n1", n -> new Forwarder()))
                .clientsSend(rng -> "request")
                .maxCommands(1)
                .check(repliesToEachCommand(Duration.ofSeconds(1)));
    }
}
