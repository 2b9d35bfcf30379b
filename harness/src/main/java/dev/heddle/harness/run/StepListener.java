package dev.heddle.harness.run;

import dev.heddle.harness.event.Action;
import dev.heddle.harness.world.World;

/** Called after each step of an execution. */
@FunctionalInterface
public interface StepListener {
    /** Ignores every step. */
    StepListener NONE = (action, world) -> {};

    void stepped(Action action, World world);

    /** Returns true if the application's log is to be recorded; it costs time, so by default it is not. */
    default boolean recordsLog() {
        return false;
    }

    /** Called before the first step. */
    default void begins(World world) {}
}
