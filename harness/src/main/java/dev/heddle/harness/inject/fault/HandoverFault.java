package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.BlockedReason;
import dev.heddle.harness.inject.Match;
import dev.heddle.harness.inject.ReplayableEvent;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Handover;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Pending;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A fault that hits a node while it handles a message, timer or task. */
public interface HandoverFault extends ReplayableEvent, Event.External, Event.Delivery {
    /** Returns the delivery that the fault disrupts. */
    Handover during();

    /** Returns the same fault during another delivery. */
    HandoverFault during(Handover other);

    /** Returns the description of this fault, given the description of the delivery. */
    String wordsDuring(String delivery);

    @Override
    default String words(UnaryOperator<String> shown) {
        return wordsDuring(during().words(shown));
    }

    /** Returns the message, timer or task of the delivery, or null if it cannot be delivered next. */
    default @Nullable Pending pending(World world, Match match) {
        Pending pending = match.pending(during(), world);
        return pending != null && world.model().allows(pending) ? pending : null;
    }

    @Override
    default List<String> nodes() {
        return during().nodes();
    }

    @Override
    default @Nullable String blockedReason(World world) {
        Pending pending = Match.EXACT.pending(during(), world);
        return pending != null && !world.model().allows(pending)
                ? "another event must happen first"
                : BlockedReason.of(during(), world);
    }

    /**
     * Always returns true. The fault is recorded only when it takes effect, because the handler may return or sleep
     * first.
     */
    @Override
    default boolean faultFree() {
        return true;
    }

    @Override
    default Event.Delivery delivery() {
        return during();
    }

    @Override
    default Event withMessage(Envelope other) {
        return during(new Deliver(other));
    }

    @Override
    default boolean concerns(String node) {
        return during().concerns(node);
    }

    /** Returns the delivery without the fault, and a plain crash of the node. */
    @Override
    default List<Event> milderForms() {
        return List.of(during(), new Crash(nodes().get(0)));
    }
}
