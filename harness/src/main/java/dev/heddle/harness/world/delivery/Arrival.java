package dev.heddle.harness.world.delivery;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Arrive;
import dev.heddle.harness.schedule.event.Handover;

/** The arrival of a message or timer in a mailbox, as distinct from its handling. */
public record Arrival(Pending pending) implements Action {

    @Override
    public Event toEvent() {
        return new Arrive((Handover) pending.toEvent());
    }
}
