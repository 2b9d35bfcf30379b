package dev.heddle.minimizer;

import dev.heddle.harness.random.Mix64;
import dev.heddle.harness.schedule.Event;
import java.util.HashSet;
import java.util.Set;

/**
 * Executions that were seen before. Two executions count as equal if they differ only in the order of deliveries at
 * different nodes (Mazurkiewicz 1977).
 */
final class SeenExecutions {
    private final Set<Long> hashes = new HashSet<>();

    /** Adds an execution and returns true if it is new. */
    boolean add(Execution execution) {
        return hashes.add(hash(execution));
    }

    private static long hash(Execution execution) {
        long hash = execution.nodes().size();
        for (String node : execution.nodes()) {
            long ofNode = 0;
            for (int i = 0; i < execution.events().size(); i++) {
                Event event = execution.events().get(i);
                if (concerns(event, execution.steps().get(i), node)) {
                    ofNode = Mix64.mix(ofNode, event.line().hashCode());
                }
            }
            hash = Mix64.mix(hash, ofNode);
        }
        return hash;
    }

    /** Returns true if the event may affect the node. Boots, commands and faults may affect every node. */
    private static boolean concerns(Event event, Step step, String node) {
        return event instanceof Event.External || step.node() == null || step.node().equals(node);
    }
}
