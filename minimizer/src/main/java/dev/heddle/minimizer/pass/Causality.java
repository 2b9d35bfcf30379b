package dev.heddle.minimizer.pass;

import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Step;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The happens-before order of an execution (Lamport 1978): an event follows the one that created its message, timer or
 * task, and the previous event of its node.
 */
final class Causality {
    private final List<Step> steps;
    private final int[] before;
    private final Map<String, Integer> last = new HashMap<>();

    Causality(Execution execution) {
        steps = execution.steps();
        before = new int[steps.size()];
        for (int i = 0; i < before.length; i++) {
            String node = steps.get(i).node();
            Integer previous = node == null ? null : last.put(node, i);
            before[i] = previous == null ? -1 : previous;
        }
    }

    /** Returns the last event of a node, or -1. */
    int last(String node) {
        return last.getOrDefault(node, -1);
    }

    /** Returns the given events and their causal past. */
    BitSet past(BitSet of) {
        BitSet past = (BitSet) of.clone();
        for (int i = past.length() - 1; i >= 0; i--) {
            if (past.get(i)) {
                mark(past, steps.get(i).cause());
                mark(past, before[i]);
            }
        }
        return past;
    }

    /** Returns an event and all events that it caused, directly or not. */
    BitSet subtree(int of) {
        BitSet subtree = new BitSet();
        subtree.set(of);
        for (int i = of + 1; i < steps.size(); i++) {
            int cause = steps.get(i).cause();
            if (cause >= 0 && subtree.get(cause)) {
                subtree.set(i);
            }
        }
        return subtree;
    }

    /**
     * Returns the events that depend on the given event: deliveries of the messages that it created, later events of
     * its node, and the events that sent messages to its node, since these may be lost while the node is down.
     */
    List<Integer> dependents(int of) {
        String node = steps.get(of).node();
        List<Integer> dependents = new ArrayList<>();
        for (int i = of + 1; i < steps.size(); i++) {
            boolean own = node != null && node.equals(steps.get(i).node());
            if (own || steps.get(i).cause() == of) {
                dependents.add(i);
            }
            if (own && steps.get(i).cause() > of) {
                dependents.add(steps.get(i).cause());
            }
        }
        return dependents;
    }

    private static void mark(BitSet set, int i) {
        if (i >= 0) {
            set.set(i);
        }
    }
}
