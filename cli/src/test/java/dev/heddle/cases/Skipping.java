package dev.heddle.cases;

import akka.actor.typed.javadsl.Behaviors;
import dev.heddle.api.Scenario;
import java.time.Duration;

/** An actor that throws instead of answering, which violates two invariants. */
final class Skipping {
    Scenario throwing() {
        return Scenario.of(Scenario.node("n1", n -> Behaviors.receiveMessage(command -> {
            throw new IllegalStateException("closed");
        }))).clientsSend(rng -> "buy").answersEachCommand(Duration.ofSeconds(1));
    }

    Scenario skipping() {
        return throwing().skipInvariants("no-uncaught-exception");
    }

    Scenario misspelt() {
        return throwing().skipInvariants("no-uncaught-exceptoin");
    }
}
