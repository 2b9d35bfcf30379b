package dev.heddle.harness.search.interleaving;

import dev.heddle.harness.world.thread.ChoicePoint;
import java.util.List;

/** An algorithm that orders the steps and operations of one execution. */
@FunctionalInterface
public interface Scheduler {

    /** The scheduler that follows the default schedule. */
    Scheduler DEFAULT = enabled -> enabled.get(0);

    /**
     * Returns the point that runs next.
     *
     * @param enabled at least one point, in the order of the default schedule; valid only during the call
     */
    ChoicePoint choose(List<ChoicePoint> enabled);
}
