package dev.heddle.harness.inject;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.World;
import org.jspecify.annotations.Nullable;

/** A command or a fault, which finds its own action when it is replayed. */
public interface ReplayableEvent extends Event {
    /** Returns the action for this event, or null if it is not possible now. */
    @Nullable
    Action find(World world, Match match);

    /** Returns the reason why the event is not possible now, or null if unknown. */
    default @Nullable String blockedReason(World world) {
        return BlockedReason.ofNodes(nodes(), world);
    }
}
