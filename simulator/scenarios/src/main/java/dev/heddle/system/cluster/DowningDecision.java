package dev.heddle.system.cluster;

import dev.heddle.harness.support.text.Clause;
import java.util.List;

/**
 * A decision by the split-brain resolver to remove members.
 *
 * @param decision Akka's name for the reason, such as {@code DownUnreachable}
 * @param removed the names of the removed nodes
 * @param members the names of the nodes that were {@code Up} or {@code Leaving} before the decision
 */
public record DowningDecision(String decision, List<String> removed, List<String> members) {
    @Override
    public String toString() {
        return decision + " " + removed;
    }

    Clause clause() {
        // The name is a value, because the narrator looks for settings that mention it.
        return Clause.of(Clause.Type.DOWNING, "runs its %s, which downs %s (%s)", "split-brain resolver",
                removed.isEmpty() ? Clause.of("no node") : String.join(", ", removed), decision);
    }
}
