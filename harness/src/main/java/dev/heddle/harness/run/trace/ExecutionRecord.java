package dev.heddle.harness.run.trace;

import dev.heddle.harness.schedule.event.Handover;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The record of one execution, as rendered by traces, explanations, reports, exports and the debugger.
 *
 * @param nodes the names of all nodes
 * @param messages the messages, timers and tasks in the order in which they were sent, armed and submitted
 */
public record ExecutionRecord(List<String> nodes, List<StepRecord> steps, List<Message> messages) {
    /**
     * A message, an armed timer or a submitted task.
     *
     * @param delivery the event that delivers it
     * @param sent the 1-based number of the step that sent it
     * @param ended the number of the step after which it was no longer pending, or 0 if it still is
     * @param internal true for library bookkeeping
     */
    public record Message(Handover delivery, int sent, int ended, boolean internal) {}

    public ExecutionRecord {
        nodes = List.copyOf(nodes);
        steps = List.copyOf(steps);
        messages = List.copyOf(messages);
    }

    /** Returns the number of the last step that changed a field of one of these nodes, or 0 if none did. */
    public int lastChange(Collection<String> names) {
        int last = steps.size();
        while (last > 0 && !changes(steps.get(last - 1).node(), names)) {
            last--;
        }
        return last;
    }

    private static boolean changes(@Nullable NodeChange change, Collection<String> names) {
        return change != null && names.contains(change.node()) && !change.fields().isEmpty();
    }

    /** Returns true if both executions have the same steps, ignoring log lines. */
    public boolean sameAs(ExecutionRecord other) {
        return steps.size() == other.steps.size()
                && IntStream.range(0, steps.size()).allMatch(i -> steps.get(i).sameAs(other.steps.get(i)));
    }
}
