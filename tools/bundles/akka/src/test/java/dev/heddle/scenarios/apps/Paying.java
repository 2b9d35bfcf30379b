package dev.heddle.scenarios.apps;

import static dev.heddle.api.Fault.SERVICE;
import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A customer who pays through an external service. */
final class Paying {
    interface Payments {
        CompletionStage<String> charge(int amount);

        int total();
    }

    private static final class FakePayments implements Payments {
        private int total;

        @Override
        public CompletionStage<String> charge(int amount) {
            total += amount;
            return CompletableFuture.completedFuture("charged " + amount);
        }

        @Override
        public int total() {
            return total;
        }
    }

    private static final class Customer extends AbstractActor {
        private final Payments payments;

        Customer(Payments payments) {
            this.payments = payments;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("pay", pay -> {
                var customer = getSender();
                payments.charge(3).whenComplete((answer, failure) -> customer
                        .tell((failure == null ? answer : "no reply") + " of " + payments.total(), getSelf()));
            }).build();
        }
    }

    Scenario paying(Setup setup) {
        boolean direct = "direct".equals(setup.option("case", "", "direct to call the stand-in without a proxy"));
        var payments = Scenario.fake(Payments.class, FakePayments::new);
        var customer = node("n1", n -> new Customer(direct ? payments.state() : n.use(payments)));
        return Scenario.of(customer).clientsSend(customer, rng -> "pay").tolerates(SERVICE);
    }
}
