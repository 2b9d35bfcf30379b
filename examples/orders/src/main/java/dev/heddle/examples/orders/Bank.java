package dev.heddle.examples.orders;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.AbstractActor;

/** A bank that charges for orders and refunds them. */
class Bank extends AbstractActor {
    record Charge(int order, int amount) {}

    record Refund(int order) {}

    private final boolean remembersRefunds;
    private final Map<Integer, Integer> charged = new TreeMap<>();
    private final Set<Integer> refunded = new TreeSet<>();

    /** @param remembersRefunds true to ignore a charge that arrives after its refund; false to enable the bug */
    Bank(boolean remembersRefunds) {
        this.remembersRefunds = remembersRefunds;
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Charge.class, charge -> !refunded.contains(charge.order()),
                        charge -> charged.put(charge.order(), charge.amount()))
                .match(Refund.class, refund -> {
                    charged.remove(refund.order());
                    if (remembersRefunds) {
                        refunded.add(refund.order());
                    }
                })
                .build();
    }

    Map<Integer, Integer> charged() {
        return charged;
    }
}
