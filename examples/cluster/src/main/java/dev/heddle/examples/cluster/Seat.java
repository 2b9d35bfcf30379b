package dev.heddle.examples.cluster;

import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** A theatre seat that is sold to the first customer. The state is the booking, or null if the seat is free. */
public final class Seat extends EventSourcedBehavior<Book, Booked, Booked> {
    static final EntityTypeKey<Book> KEY = EntityTypeKey.create(Book.class, "Seat");

    private final String seat;

    private Seat(String seat) {
        super(PersistenceId.of(KEY.name(), seat));
        this.seat = seat;
    }

    static Behavior<Book> create(String seat) {
        return new Seat(seat);
    }

    /** Returns a deliberately faulty seat that loses its booking when it moves to another node. */
    static Behavior<Book> inMemory(String seat) {
        return Behaviors.setup(context -> {
            String[] customer = new String[1];
            return Behaviors.receiveMessage(book -> {
                customer[0] = customer[0] == null ? book.customer() : customer[0];
                book.replyTo().tell(new Booked(seat, customer[0]));
                return Behaviors.same();
            });
        });
    }

    @Override
    public Booked emptyState() {
        return null;
    }

    @Override
    public CommandHandler<Book, Booked, Booked> commandHandler() {
        return newCommandHandlerBuilder().forAnyState()
                .onCommand(Book.class, (booked, book) -> booked == null
                        ? Effect().persist(new Booked(seat, book.customer())).thenReply(book.replyTo(), state -> state)
                        : Effect().none().thenReply(book.replyTo(), state -> state))
                .build();
    }

    @Override
    public EventHandler<Booked, Booked> eventHandler() {
        return newEventHandlerBuilder().forAnyState().onEvent(Booked.class, (booked, event) -> event).build();
    }
}
