package dev.heddle.harness.invariant;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A checker that watches one execution for violations of an invariant, and keeps the necessary history. */
public interface Monitor {
    /**
     * Checks the cluster after a step.
     *
     * @param acted index of the node that took the step, the only one whose state can have changed, or -1 if no node
     *     did (a command was issued, a message was dropped)
     * @return the violation, or null if the invariant holds
     */
    @Nullable
    Violation afterStep(Cluster cluster, int acted);

    /**
     * Returns true while a liveness property is not yet satisfied. The recovery phase stops early once all monitors
     * return false, unless one {@linkplain #mustLast must last}.
     */
    default boolean awaits(Cluster cluster) {
        return false;
    }

    /**
     * Returns false while a property awaits something that further commands could bring about, and thereby hide that it
     * had stalled. Called outside the recovery phase, but not in a replay, so it must not affect later results.
     */
    default boolean isSettled(Cluster cluster) {
        return !awaits(cluster);
    }

    /** Returns true if the property must still hold after the timers that are due by its deadline have run. */
    default boolean mustLast(Cluster cluster) {
        return false;
    }

    /** Returns the {@link #readings} without leaving any out, so that those of any two moments can be compared. */
    default Map<ReadValue, String> allReadings(Cluster cluster) {
        return readings(cluster);
    }

    /** Returns the queries whose replies the monitor still awaits. Called a few times during the recovery phase. */
    default List<Query> queries(Cluster cluster) {
        return List.of();
    }

    /** Returns true if {@link #queries} is to be called throughout the recovery phase, and not only late in it. */
    default boolean polls() {
        return false;
    }

    /**
     * Returns the values that the property reads now, as strings. Explanations show how they change.
     * Values that the last step cannot have changed may be left out.
     */
    default Map<ReadValue, String> readings(Cluster cluster) {
        return Map.of();
    }

    /**
     * Checks the cluster when an execution or a round has ended without a violation. Also called if the monitor is
     * still waiting at the {@linkplain Invariant#within deadline} of its invariant.
     *
     * @param afterRecovery true if the execution had a complete recovery phase, so that whatever has not happened
     *     yet never will
     * @return the violation, or null if the invariant holds
     */
    default @Nullable Violation atEnd(Cluster cluster, boolean afterRecovery) {
        return null;
    }

    /** Prepares for another round of commands and faults, whose recovery phase must satisfy the property again. */
    default void nextRound(Cluster cluster) {}

    /**
     * Returns false if the execution gave the monitor nothing to check. Called at the end of each round, and not at all
     * if the monitor asked for views or commands and never got any.
     */
    default boolean judged() {
        return true;
    }

    /** Returns true if the monitor has given up on the execution, for example at its search limit. */
    default boolean gaveUp() {
        return false;
    }
}
