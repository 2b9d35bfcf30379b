package dev.heddle.harness.world;

import dev.heddle.harness.schedule.event.Action;

/** An action that changes the simulation state directly, such as a fault. */
public interface Effect extends Action {

    /** Performs the action. Called by {@link World#apply} only. */
    void applyTo(World world);

    /** Returns true for a fault that may miss. It must then leave no trace, because schedules omit it. */
    default boolean mayMiss() {
        return false;
    }

    /** Returns true for a fault that counts towards the {@linkplain ServerFaults#share server fault fraction}. */
    default boolean hitsServers(World world) {
        return false;
    }
}
