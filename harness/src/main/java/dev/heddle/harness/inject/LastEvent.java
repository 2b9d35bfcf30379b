package dev.heddle.harness.inject;

import java.util.List;

/** An event that can end the schedule. It needs no node and is not a fault. */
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
}
