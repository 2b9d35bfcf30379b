package dev.heddle.examples.cluster;

import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** The customers who wait for a sold-out show, in the order in which they have asked. */
public final class WaitingList
        extends
            EventSourcedBehavior<WaitingList.Request, WaitingList.Joined, WaitingList.Customers> {
    static final EntityTypeKey<Request> KEY = EntityTypeKey.create(Request.class, "WaitingList");

    /** A request, whose reply is the list. */
    public sealed interface Request extends TheatreMessage {}

    public record Join(int customer, ActorRef<Customers> replyTo) implements Request {}

    public record Show(ActorRef<Customers> replyTo) implements Request {}

    public record Joined(int customer) implements TheatreMessage {}

    public record Customers(List<Integer> numbers) implements TheatreMessage {}

    private final boolean repliesEarly;

    /** @param repliesEarly true for the mistake of replying before the event is stored */
    WaitingList(String show, boolean repliesEarly) {
        super(PersistenceId.of(KEY.name(), show));
        this.repliesEarly = repliesEarly;
    }

    @Override
    public Customers emptyState() {
        return new Customers(List.of());
    }

    @Override
    public CommandHandler<Request, Joined, Customers> commandHandler() {
        return newCommandHandlerBuilder().forAnyState()
                .onCommand(Join.class, this::join)
                .onCommand(Show.class, (customers, show) -> Effect().reply(show.replyTo(), customers))
                .build();
    }

    private Effect<Joined, Customers> join(Customers customers, Join join) {
        if (repliesEarly) {
            join.replyTo().tell(customers);
            return Effect().persist(new Joined(join.customer()));
        }
        return Effect().persist(new Joined(join.customer())).thenReply(join.replyTo(), stored -> stored);
    }

    @Override
    public EventHandler<Customers, Joined> eventHandler() {
        return (customers, joined) -> new Customers(
                Stream.concat(customers.numbers().stream(), Stream.of(joined.customer())).toList());
    }
}
