package dev.heddle.examples.orders;

import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;

/** A risk check that sends an order to the bank if its amount is within the limit. */
class Risk extends AbstractActor {
    record Review(int order, int amount) {}

    private static final int LIMIT = 100;

    private final ActorRef bank;

    Risk(ActorRef bank) {
        this.bank = bank;
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Review.class, review -> review.amount() <= LIMIT,
                        review -> bank.tell(new Bank.Charge(review.order(), review.amount()), getSelf()))
                .build();
    }
}
