package dev.heddle.minimizer.engine;

import dev.heddle.harness.event.Action;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.strategy.Strategy;
import dev.heddle.harness.world.World;
import dev.heddle.minimizer.Execution;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Follows another strategy, but ends an execution before a fair end whose result is known. */
final class SkipKnownFairEnds implements Strategy {
    private final Strategy strategy;
    private final Header header;
    private final FairEnds fairEnds;
    private Schedule begun;
    private Optional<Execution> knownResult;

    SkipKnownFairEnds(Strategy strategy, Header header, FairEnds fairEnds) {
        this.strategy = strategy;
        this.header = header;
        this.fairEnds = fairEnds;
    }

    @Override
    public Action choose(World world) {
        Action action = strategy.choose(world);
        if (action instanceof Event event && event.last()) {
            List<Event> events = new ArrayList<>(world.history().events());
            events.add(event);
            begun = new Schedule(header, events);
            knownResult = fairEnds.after(begun);
        }
        return knownResult == null ? action : null;
    }

    /** Returns the known result, or null if the execution was run to its end. */
    Optional<Execution> knownResult() {
        return knownResult;
    }

    /**
     * Remembers the result of an execution that was run to its end.
     *
     * @param execution null if there was no violation
     */
    void finished(Execution execution) {
        if (begun != null) {
            fairEnds.learn(begun, execution);
        }
    }
}
