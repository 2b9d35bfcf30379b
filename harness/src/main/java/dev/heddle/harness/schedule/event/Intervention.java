package dev.heddle.harness.schedule.event;

import dev.heddle.harness.schedule.Event;

/**
 * An action that happens at a specific time.
 *
 * @param nanos the time since the start of the execution
 */
public record Intervention(long nanos, Action action) implements Action {

    @Override
    public Event toEvent() {
        return new At(nanos, action.toEvent());
    }
}
