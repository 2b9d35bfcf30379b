package dev.heddle.harness.delivery;

import dev.heddle.harness.event.Action;
import dev.heddle.harness.event.Arrive;
import dev.heddle.harness.event.Handover;
import dev.heddle.harness.schedule.Event;

/** The arrival of a message or timer in a mailbox, as distinct from its handling. */
public record Arrival(Pending pending) implements Action {

    @Override
    public Event toEvent() {
        return new Arrive((Handover) pending.toEvent());
    }
}
