package dev.heddle.examples.cart;

import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.SnapshotOffer;

/** The shopping cart as a classic persistent actor, which keeps handling commands while a snapshot is being saved. */
public final class ClassicCart extends AbstractPersistentActor {
    /** A request to add an item. The reply is the updated cart. */
    record AddItem(String item, int quantity, ActorRef replyTo) {}

    record ItemAdded(String item, int quantity) implements Stored {}

    private final String id;
    private final Mistake mistake;
    private Cart cart = Cart.empty();

    ClassicCart(String id, Mistake mistake) {
        this.id = id;
        this.mistake = mistake;
    }

    Cart cart() {
        return cart;
    }

    @Override
    public String persistenceId() {
        return "ClassicCart-" + id;
    }

    @Override
    public Receive createReceiveRecover() {
        return receiveBuilder()
                .match(ItemAdded.class, event -> cart.add(event.item(), event.quantity()))
                .match(SnapshotOffer.class, offer -> cart = (Cart) offer.snapshot())
                .build();
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(AddItem.class, command -> persist(new ItemAdded(command.item(), command.quantity()), event -> {
                    cart.add(event.item(), event.quantity());
                    command.replyTo().tell(cart.copy(), getSelf());
                    if (lastSequenceNr() % 2 == 0) {
                        saveSnapshot(mistake == Mistake.SAVES_LIVE_STATE ? cart : cart.copy());
                    }
                }))
                .build();
    }
}
