package dev.heddle.harness.schedule.event;

import dev.heddle.harness.schedule.Event;

/** A possible next step of an execution: a delivery, or an external event. */
public interface Action {

    /** Returns the event that represents this action in a schedule. */
    Event toEvent();
}
