package dev.heddle.examples.orderservice;

import java.time.Duration;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An order. Placing it a second time has no effect. */
public final class CustomerOrder
        extends
            EventSourcedBehavior<CustomerOrder.Command, OrderPlaced, CustomerOrder.State> {

    static final EntityTypeKey<Command> KEY = EntityTypeKey.create(Command.class, "Order");
    static final String TAG = "placed";

    /** The messages and events that Jackson serializes. */
    public interface Json {}

    public sealed interface Command extends Json {}

    public record Place(String customer, ActorRef<State> replyTo) implements Command {}

    public record Get(ActorRef<State> replyTo) implements Command {}

    public record State(boolean placed, String customer) implements Json {}

    private final String id;

    CustomerOrder(String id) {
        super(PersistenceId.of(KEY.name(), id),
                SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(5), 0.1));
        this.id = id;
    }

    @Override
    public State emptyState() {
        return new State(false, "");
    }

    @Override
    public CommandHandler<Command, OrderPlaced, State> commandHandler() {
        return newCommandHandlerBuilder().forAnyState()
                .onCommand(Place.class, this::place)
                .onCommand(Get.class, (state, get) -> Effect().reply(get.replyTo(), state))
                .build();
    }

    private Effect<OrderPlaced, State> place(State state, Place request) {
        return state.placed()
                ? Effect().reply(request.replyTo(), state)
                : Effect().persist(new OrderPlaced(id, request.customer())).thenReply(request.replyTo(),
                        placed -> placed);
    }

    @Override
    public EventHandler<State, OrderPlaced> eventHandler() {
        return (state, placed) -> new State(true, placed.customer());
    }

    @Override
    public Set<String> tagsFor(OrderPlaced event) {
        return Set.of(TAG);
    }
}
