package dev.heddle.harness.world;

import dev.heddle.harness.schedule.Event;

/** An event that can be replayed. All events in schedules implement this interface. */
public interface ReplayableEvent extends Event {
    /** Returns the action for this event, or null if it is not possible now. */
    Action find(World world, Match match);

    /** Returns the reason why the event is not possible now, or null if unknown. */
    default String hindrance(World world) {
        return BlockedReason.ofNodes(nodes(), world);
    }
}
