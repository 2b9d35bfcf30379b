package dev.heddle.minimizer.engine;

import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Tuning;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A cache of the results of recovery phases (fault-free final phases), keyed by the preceding events.
 *
 * <p>After the same events, a deterministic target is in the same state, and a recovery phase is deterministic. Many
 * candidates differ only in events that are not possible, and a recovery phase is often a hundred times longer than the
 * rest.
 */
final class RecoveryPhases {
    /** The cached executions. A null value means that there was no violation. */
    private final Map<Schedule, @Nullable Execution> known = new HashMap<>();
    private int events;
    /** The events of the current execution up to its recovery phase, or null before that. */
    private @Nullable Schedule begun;

    /**
     * Returns a strategy that delegates to another one, but ends the execution before a recovery phase with a known
     * result.
     */
    Strategy skippingKnown(Strategy strategy, Header header) {
        begun = null;
        return world -> {
            Action action = strategy.choose(world);
            if (action instanceof Event event && event.last()) {
                List<Event> before = new ArrayList<>(world.history().events());
                before.add(event);
                begun = new Schedule(header, before);
            }
            return known.containsKey(begun) ? null : action;
        };
    }

    /** Returns the cached result of the execution that has just ended, or else caches and returns the given one. */
    @Nullable
    Execution result(@Nullable Execution own) {
        if (begun != null && !known.containsKey(begun)) {
            if (events > Tuning.CACHED_EVENTS) {
                forget();
            }
            events +=
                    begun.events().size() + (own == null ? 0 : own.events().size() + own.recoveryPhaseEvents().size());
            known.put(begun, own);
        }
        return known.getOrDefault(begun, own);
    }

    void forget() {
        known.clear();
        events = 0;
    }
}
