package dev.heddle.examples.shop;

import java.util.Set;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An order. It is charged through the payment service, and then recorded as paid. */
public final class OrderEntity extends EventSourcedBehavior<OrderEntity.Command, OrderEntity.Paid, OrderEntity.State> {

    static final EntityTypeKey<Command> KEY = EntityTypeKey.create(Command.class, "Order");
    static final String TAG = "paid";

    /** The messages and events that Jackson serializes. */
    public interface Json {}

    public sealed interface Command extends Json {}

    public record Pay(int cents, ActorRef<Done> replyTo) implements Command {}

    private record Charged(Pay request) implements Command {}

    public record Paid(int cents) implements Json {}

    public record State(boolean paid) implements Json {}

    private final ActorContext<Command> context;
    private final String id;
    private final Payments payments;

    OrderEntity(ActorContext<Command> context, String id, Payments payments) {
        super(PersistenceId.of(KEY.name(), id));
        this.context = context;
        this.id = id;
        this.payments = payments;
    }

    @Override
    public State emptyState() {
        return new State(false);
    }

    @Override
    public CommandHandler<Command, Paid, State> commandHandler() {
        return newCommandHandlerBuilder().forAnyState()
                .onCommand(Pay.class, this::pay)
                .onCommand(Charged.class,
                        (state, charged) -> (state.paid() ? Effect().none()
                                : Effect().persist(new Paid(charged.request().cents())))
                                .thenReply(charged.request().replyTo(), paid -> Done.getInstance()))
                .build();
    }

    private Effect<Paid, State> pay(State state, Pay request) {
        if (state.paid()) {
            return Effect().reply(request.replyTo(), Done.getInstance());
        }
        ActorRef<Command> self = context.getSelf();
        payments.charge(id, request.cents()).thenRun(() -> self.tell(new Charged(request)));
        return Effect().none();
    }

    @Override
    public EventHandler<State, Paid> eventHandler() {
        return (state, paid) -> new State(true);
    }

    @Override
    public Set<String> tagsFor(Paid event) {
        return Set.of(TAG);
    }
}
