package dev.heddle.cases.verdict;

import static dev.heddle.api.Property.repliesAgain;
import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActorWithTimers;
import dev.heddle.api.Scenario;
import java.time.Duration;

/** An actor that retries each request forever, so that every probe adds a periodic timer. */
final class EndlessRetries {
    private static final class Retrier extends AbstractActorWithTimers {
        private int requests;

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("request",
                            request -> getTimers().startTimerWithFixedDelay(++requests, "retry", Duration.ofSeconds(2)))
                    .matchEquals("retry", retry -> {})
                    .build();
        }
    }

    Scenario retrier() {
        return Scenario.of(node("n1", n -> new Retrier()))
                .clientsSend(rng -> "request")
                .check(repliesAgain(Duration.ofMinutes(1), rng -> "request"));
    }
}
