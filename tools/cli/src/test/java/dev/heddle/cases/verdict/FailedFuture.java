package dev.heddle.cases.verdict;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import akka.actor.Status;
import akka.pattern.Patterns;
import dev.heddle.api.Scenario;
import java.util.concurrent.CompletableFuture;

/** Rethrows the exception of a failed future. The JDK threw it while parsing, so it has no application frame. */
final class FailedFuture {
    private static final class Orders extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(String.class, this::parse)
                    .match(Status.Failure.class, failure -> {
                        throw (Exception) failure.cause();
                    })
                    .matchAny(amount -> {})
                    .build();
        }

        private void parse(String amount) {
            var parsed = CompletableFuture.completedFuture(amount)
                    .thenApplyAsync(Integer::valueOf, getContext().getDispatcher());
            Patterns.pipe(parsed, getContext().getDispatcher()).to(getSelf());
        }
    }

    Scenario orders() {
        var orders = node("orders", n -> new Orders());
        return Scenario.of(orders).clientsSend(orders, rng -> rng.chance(0.2) ? "two" : "2");
    }
}
