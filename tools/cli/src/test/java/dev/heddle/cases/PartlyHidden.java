package dev.heddle.cases;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import dev.heddle.api.Scenario;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.invariants.GeneralInvariants;
import dev.heddle.system.Invariants;
import java.time.Duration;
import java.util.List;

/** Two nodes, only one of which exposes its state, and a property that fails at the end of every execution. */
public final class PartlyHidden {
    private static final class Idle extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder().build();
        }
    }

    Scenario partlyHidden() {
        var relay = node("relay", n -> new Idle()).state(String.class, String::length);
        return Scenario.of(node("store", n -> new Idle()), relay)
                .check(Invariants.properties(GeneralInvariants.eventually(
                        "always-broken", cluster -> Violation.of("always-broken", List.of("store"), "as intended"))))
                .recoversWithin(Duration.ofSeconds(1), 1);
    }
}
