package dev.heddle.report;

import dev.heddle.harness.run.trace.StepRecord;
import java.util.List;

/**
 * A step with its position in the diagram.
 *
 * @param number the step's 1-based number
 * @param lane the name of its lane, or null if it belongs to no node or client, like a partition
 * @param message the index of the message, timer or task that it delivers or injects a fault into, or -1
 * @param causes the numbers of its direct causal predecessors
 */
public record DiagramStep(int number, StepRecord record, String lane, int message, List<Integer> causes) {
    public DiagramStep {
        causes = List.copyOf(causes);
    }
}
