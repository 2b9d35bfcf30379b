package dev.heddle.harness.inject;

import dev.heddle.harness.world.World;
import java.util.List;

/** An event that can end the schedule. It is always possible, needs no node and is not a fault. */
public interface LastEvent extends ExternalAction {
    @Override
    default List<String> nodes() {
        return List.of();
    }

    @Override
    default boolean last() {
        return true;
    }

    @Override
    default boolean faultFree() {
        return true;
    }

    @Override
    default boolean possible(World world) {
        return true;
    }
}
