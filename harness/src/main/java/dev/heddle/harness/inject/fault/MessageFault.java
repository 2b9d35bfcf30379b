package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.BlockedReason;
import dev.heddle.harness.inject.Match;
import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.ReplayableEvent;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Event.Envelope;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.Effect;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Message;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A fault that the network inflicts on one message between two nodes. */
interface MessageFault extends ReplayableEvent, Event.External {
    /** Returns the identity of the affected message. */
    Envelope message();

    /** Returns the action for the pending message, or null if it is not possible. */
    @Nullable
    Action to(Message found);

    @Override
    MessageFault withMessage(Envelope other);

    @Override
    default Event.Delivery delivery() {
        return new Deliver(message());
    }

    @Override
    default boolean concerns(String node) {
        return message().concerns(node);
    }

    @Override
    default List<String> nodes() {
        return List.of(message().receivingNode());
    }

    @Override
    default @Nullable Action find(World world, Match match) {
        Message found = match.message(message(), world);
        return found == null || !found.canBeDropped() ? null : to(found);
    }

    @Override
    default String blockedReason(World world) {
        return BlockedReason.ofMessage(message(), world);
    }

    /** A fault that affects a pending message. The event is created lazily, because it needs the message's text. */
    record OnMessage(Message message, Consumer<World> effect, Function<Envelope, Event> event) implements Effect {
        @Override
        public void applyTo(World world) {
            effect.accept(world);
        }

        @Override
        public boolean hitsServers(World world) {
            return message.from().isOnServer() && message.to().isOnServer();
        }

        @Override
        public Event toEvent() {
            return event.apply(message.envelope());
        }
    }

    /** A generator that injects the fault into one of the messages that could be delivered next. */
    final class AnyMessage extends Move {
        private final BiFunction<Message, Rng, Action> action;

        /** @param action returns the action for a message, or null if it is not possible */
        AnyMessage(String name, double low, double high, BiFunction<Message, Rng, @Nullable Action> action) {
            super(name, low, high);
            this.action = action;
        }

        @Override
        public int count(World world) {
            return world.network().messageCount();
        }

        @Override
        public @Nullable Action at(World world, int i, Rng rng) {
            Message message = world.network().message(i);
            return message.canBeDropped() ? action.apply(message, rng) : null;
        }
    }
}
