package dev.heddle.debugger;

import dev.heddle.harness.schedule.Event;

/**
 * A schedule event and the step that executed it.
 *
 * @param step the number of its step, or {@link #SKIPPED} or {@link #NOT_REACHED}
 */
public record TimelineEntry(Event event, int step) {
    /** The event was not possible when the replay reached it. */
    static final int SKIPPED = 0;
    /** The execution ended before the event. */
    static final int NOT_REACHED = -1;

    /** Returns true if the event happened. */
    public boolean done() {
        return step > 0;
    }

    public boolean skipped() {
        return step == SKIPPED;
    }
}
