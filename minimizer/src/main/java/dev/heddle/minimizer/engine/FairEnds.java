package dev.heddle.minimizer.engine;

import dev.heddle.harness.schedule.Schedule;
import dev.heddle.minimizer.Execution;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A cache of the results of fair ends (fault-free final phases), keyed by the preceding events.
 *
 * <p>After equal events a deterministic target is in the same state, and a fair end leaves no choices. Many candidates
 * differ only in events that are not possible, and a fair end is often a hundred times longer than the rest.
 */
final class FairEnds {
    private static final int MAX_EVENTS = 200_000;

    private final Map<Schedule, Optional<Execution>> known = new HashMap<>();
    private int events;

    /** Returns the execution, empty if there was no violation, or null if the result is unknown. */
    Optional<Execution> after(Schedule begun) {
        return known.get(begun);
    }

    void forget() {
        known.clear();
        events = 0;
    }

    /** @param result the execution, or null if there was no violation */
    void learn(Schedule begun, Execution result) {
        if (events > MAX_EVENTS) {
            forget();
        }
        events += begun.events().size() + (result == null ? 0 : result.events().size() + result.fairEndEvents().size());
        known.put(begun, Optional.ofNullable(result));
    }
}
