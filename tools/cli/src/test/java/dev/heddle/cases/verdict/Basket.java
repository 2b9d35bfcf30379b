package dev.heddle.cases.verdict;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.util.ArrayList;
import java.util.List;

/** A basket that sends its items to the till, either as a copy or as the list that it keeps modifying. */
final class Basket {
    static final String SHARED = "shared-list";

    /** A message without a {@code toString}, as in most Java applications. */
    private static final class Pay {
        private final List<String> items;

        Pay(List<String> items) {
            this.items = items;
        }
    }

    private static final class Customer extends AbstractActor {
        private final List<String> items = new ArrayList<>();
        private final ActorRef till;
        private final boolean shares;

        Customer(ActorRef till, boolean shares) {
            this.till = till;
            this.shares = shares;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(String.class, item -> {
                items.add(item);
                till.tell(new Pay(shares ? items : new ArrayList<>(items)), getSelf());
            }).build();
        }
    }

    private static final class Till extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder().match(Pay.class, pay -> pay.items.clear()).build();
        }
    }

    Scenario basket(Setup setup) {
        boolean shares = setup.bug(SHARED, "the message holds the customer's own list");
        var customer = node("customer", n -> new Customer(n.ref("till"), shares));
        return Scenario.of(customer, node("till", n -> new Till()))
                .clientsSend(customer, rng -> "item " + (rng.number() - 1));
    }
}
