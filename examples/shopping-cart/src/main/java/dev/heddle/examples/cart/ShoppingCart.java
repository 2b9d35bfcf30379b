package dev.heddle.examples.cart;

import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/** An event-sourced shopping cart, in the style of Pekko's samples. */
public final class ShoppingCart extends EventSourcedBehavior<ShoppingCart.AddItem, ShoppingCart.ItemAdded, Cart> {
    /** A request to add an item. The reply is the updated cart. */
    record AddItem(String item, int quantity, ActorRef<Cart> replyTo) {}

    record ItemAdded(String item, int quantity) implements Stored {}

    private final Mistake mistake;

    private ShoppingCart(String id, Mistake mistake) {
        super(PersistenceId.of("ShoppingCart", id));
        this.mistake = mistake;
    }

    static Behavior<AddItem> create(String id, Mistake mistake) {
        return new ShoppingCart(id, mistake);
    }

    @Override
    public Cart emptyState() {
        return Cart.empty();
    }

    @Override
    public CommandHandler<AddItem, ItemAdded, Cart> commandHandler() {
        return newCommandHandlerBuilder().forAnyState().onCommand(AddItem.class, this::addItem).build();
    }

    private Effect<ItemAdded, Cart> addItem(Cart cart, AddItem command) {
        ItemAdded event = new ItemAdded(command.item(), command.quantity());
        if (mistake == Mistake.ANSWERS_EARLY) {
            command.replyTo().tell(cart.copy().add(command.item(), command.quantity()));
            return Effect().persist(event);
        } else if (mistake == Mistake.CHANGES_STATE_TWICE) {
            cart.add(command.item(), command.quantity());
        }
        return Effect().persist(event).thenReply(command.replyTo(), changed -> changed);
    }

    @Override
    public EventHandler<Cart, ItemAdded> eventHandler() {
        return newEventHandlerBuilder().forAnyState()
                .onEvent(ItemAdded.class, (cart, event) -> cart.copy().add(event.item(), event.quantity()))
                .build();
    }

    @Override
    public RetentionCriteria retentionCriteria() {
        return RetentionCriteria.snapshotEvery(2, 2);
    }
}
