package dev.heddle.harness.schedule.event;

import dev.heddle.harness.schedule.Event;

/** A possible next step of an execution: a delivery, or an external event. */
public interface Action {

    /** Returns the event that represents this action in a schedule. */
    Event toEvent();

    /**
     * Returns true if this step runs no code of the application on the calling thread, and at most wakes or resumes
     * other threads. A thread that waits may then take the step itself.
     */
    default boolean onlyWakesThreads() {
        return false;
    }
}
