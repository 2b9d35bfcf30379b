package dev.heddle.harness.schedule.event;

import dev.heddle.harness.schedule.Event;

/** Delivery of a pending message, timer or task to an actor. */
public sealed interface Handover extends Event.Delivery permits Deliver, Fire, Run {
    /** Returns the 1-based position among the deliveries with the same actors and text. */
    int occurrence();

    /** Returns the actor or thread that handles the delivery. */
    String owner();

    @Override
    default Event.Delivery delivery() {
        return this;
    }
}
