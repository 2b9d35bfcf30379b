package dev.heddle.harness.run;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The first event of a schedule that a strict replay could not follow.
 *
 * @param event the event's 1-based position in the schedule
 * @param expected the line of that event
 * @param blockedReason the reason why it was not possible, as a clause, or null if unknown
 * @param pending the events that were possible instead, as lines; at most a thousand
 */
public record Divergence(int event, String expected, @Nullable String blockedReason, List<String> pending) {
    public Divergence {
        pending = List.copyOf(pending);
    }
}
