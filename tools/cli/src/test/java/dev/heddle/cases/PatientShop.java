package dev.heddle.cases;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.pattern.CircuitBreaker;
import akka.pattern.Patterns;
import dev.heddle.api.Scenario;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** A shop that asks its warehouse with a timeout, through a circuit breaker, and tries again once. */
public final class PatientShop {
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    record Buy(int amount) {}

    private record Take(int amount) {}

    private record Taken(int amount) {}

    private record Failed(int amount, boolean retried) {}

    private static final class Shop extends AbstractActor {
        private final ActorRef warehouse;
        private final CircuitBreaker breaker;
        private int failures;
        private int sold;

        Shop(ActorRef warehouse) {
            this.warehouse = warehouse;
            breaker = new CircuitBreaker(getContext().getDispatcher(), getContext().getSystem().getScheduler(), 3,
                    PATIENCE.plusSeconds(1), Duration.ofSeconds(10));
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Buy.class, buy -> take(buy.amount(), false))
                    .match(Taken.class, taken -> sold += taken.amount())
                    .match(Failed.class, failed -> {
                        failures++;
                        if (!failed.retried()) {
                            take(failed.amount(), true);
                        }
                    })
                    .build();
        }

        private void take(int amount, boolean retried) {
            CompletionStage<Object> answer = breaker.callWithCircuitBreakerCS(
                    () -> Patterns.ask(warehouse, new Take(amount), PATIENCE));
            Patterns.pipe(answer.exceptionally(late -> new Failed(amount, retried)), getContext().getDispatcher())
                    .to(getSelf());
        }
    }

    private static final class Warehouse extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Take.class, take -> getSender().tell(new Taken(take.amount()), getSelf()))
                    .build();
        }
    }

    /** Returns the scenario: no reply may take three seconds. */
    public Scenario shop() {
        var warehouse = node("warehouse", n -> new Warehouse());
        var shop = node("shop", n -> new Shop(n.ref("warehouse")));
        return Scenario.of(warehouse, shop)
                .clientsSend(shop, rng -> new Buy(rng.between(1, 9)))
                .always("no-timeout", s -> s.of(shop).failures == 0);
    }
}
