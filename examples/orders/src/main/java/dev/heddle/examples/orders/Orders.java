package dev.heddle.examples.orders;

import java.util.Set;
import java.util.TreeSet;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;

/** An actor that takes orders and cancellations from customers. */
class Orders extends AbstractActor {
    record Place(int order, int amount) {}

    record Cancel(int order) {}

    private final ActorRef risk;
    private final ActorRef bank;
    private final Set<Integer> placed = new TreeSet<>();
    private final Set<Integer> cancelled = new TreeSet<>();

    Orders(ActorRef risk, ActorRef bank) {
        this.risk = risk;
        this.bank = bank;
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Place.class, place -> placed.add(place.order()),
                        place -> risk.tell(new Risk.Review(place.order(), place.amount()), getSelf()))
                .match(Cancel.class, cancel -> placed.contains(cancel.order()) && cancelled.add(cancel.order()),
                        cancel -> bank.tell(new Bank.Refund(cancel.order()), getSelf()))
                .build();
    }

    Set<Integer> cancelled() {
        return cancelled;
    }
}
