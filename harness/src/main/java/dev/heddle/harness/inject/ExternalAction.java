package dev.heddle.harness.inject;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.Effect;
import dev.heddle.harness.world.World;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An event that is also an {@link Action}, because it refers to no pending message, timer or task. */
public interface ExternalAction extends ReplayableEvent, Effect, Event.External {
    /** Returns true if the action is possible now. */
    boolean possible(World world);

    /** Returns the action that ends this fault, or null if it needs none. */
    default @Nullable ExternalAction repair() {
        return null;
    }

    /** Returns this fault with a different duration in milliseconds, or unchanged if it has no duration. */
    default ExternalAction lasting(long otherMillis) {
        return this;
    }

    @Override
    default @Nullable Action find(World world, Match match) {
        return possible(world) ? this : null;
    }

    @Override
    default Event toEvent() {
        return this;
    }

    @Override
    default boolean hitsServers(World world) {
        return !faultFree() && !nodes().isEmpty()
                && nodes().stream().allMatch(name -> world.requireNode(name).isServer());
    }

    /** Returns the nodes that this fault singles out. */
    default List<String> victims() {
        return nodes();
    }
}
