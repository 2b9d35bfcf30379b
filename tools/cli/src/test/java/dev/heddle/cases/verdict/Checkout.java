package dev.heddle.cases.verdict;

import static dev.heddle.api.Fault.SERVICE;
import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import dev.heddle.api.Scenario;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A shop that gives up after three failed payments, while other payments are under way. */
final class Checkout {
    interface Payments {
        CompletionStage<String> charge();
    }

    private static final class Shop extends AbstractActor {
        private final Payments payments;
        private int failures;

        Shop(Payments payments) {
            this.payments = payments;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(order -> {
                for (int i = 0; i < 3; i++) {
                    payments.charge().whenComplete((receipt, failure) -> failures += failure == null ? 0 : 1);
                }
            }).build();
        }
    }

    Scenario checkout() {
        var payments = Scenario.fake(Payments.class, () -> () -> CompletableFuture.completedFuture("paid"));
        var shop = node("shop", n -> new Shop(n.use(payments)));
        return Scenario.of(shop)
                .clientsSend(rng -> "order")
                .never("gives-up", s -> s.of(shop).failures >= 3)
                .tolerates(SERVICE);
    }
}
