package dev.heddle.harness.run;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.World;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A policy that decides, step by step, what happens next in one execution. */
public interface Strategy {
    /** Returns one of the actions that are possible now, or null to end the execution. */
    @Nullable
    Action choose(World world);

    /** A strategy that ends its execution itself, so that the limits of a round do not apply. */
    interface WithOwnLimits extends Strategy {}

    /** A strategy that plays a script, which then is the schedule of its execution. */
    interface Scripted extends WithOwnLimits {
        List<Event> events();
    }
}
