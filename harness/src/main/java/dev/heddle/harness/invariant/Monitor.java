package dev.heddle.harness.invariant;

import java.util.List;

/** Watches one execution for violations of an invariant, and keeps the necessary history. */
public interface Monitor {
    /**
     * Checks the cluster after a step.
     *
     * @param acted index of the node that took the step, the only one whose state can have changed, or -1 if no node
     *     did (a command was issued, a message was dropped)
     * @return the violation, or null if the invariant holds
     */
    Violation afterStep(Cluster cluster, int acted);

    /**
     * Returns true if something that must happen by the end of a fair end has not happened yet. Called during the fair
     * end, which is over as soon as this is false for all monitors.
     */
    default boolean awaits(Cluster cluster) {
        return false;
    }

    /** Returns the queries whose answers the monitor still awaits. Called a few times during the fair end. */
    default List<Query> queries(Cluster cluster) {
        return List.of();
    }

    /**
     * Checks the cluster when an execution has ended without a violation.
     *
     * @param fair true if the execution had a complete fair end, so that whatever has not happened yet never will
     * @return the violation, or null if the invariant holds
     */
    default Violation atEnd(Cluster cluster, boolean fair) {
        return null;
    }

    /**
     * Returns false if the execution gave the monitor nothing to check. Called at most once, at the end. An execution
     * without any of the views and commands that the monitor read counts as unchecked anyway.
     */
    default boolean judged() {
        return true;
    }
}
