package dev.heddle.minimizer;

import dev.heddle.harness.schedule.Event;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The causal relations of one event in an execution.
 *
 * @param node the node that ran, or null
 * @param cause the index of the event that created the delivered message, timer or task, or -1
 * @param created the deliveries of the messages, timers and tasks that this event created
 */
public record Step(@Nullable String node, int cause, List<Event> created) {
    /** A step without causal relations, used for interventions in simulated time. */
    public static final Step UNRELATED = new Step(null, -1, List.of());

    public Step {
        created = List.copyOf(created);
    }
}
