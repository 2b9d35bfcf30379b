package dev.heddle.harness.invariant;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A property that must hold in every execution. */
public interface Invariant {
    /** Returns the id used in reports and on the command line, such as {@code election-safety}. */
    String id();

    /** Returns a new monitor without any history, for one execution. */
    Monitor newMonitor();

    /** Returns true if Heddle checks this invariant automatically, false for a property of the scenario. */
    default boolean builtIn() {
        return false;
    }

    /**
     * Returns true if a violation means that the system's state is wrong, so that later violations would only repeat
     * it. Returns false for an incident that a system may survive, such as an exception. Its monitor must then go on
     * working after a violation.
     */
    default boolean spoilsExecution() {
        return true;
    }

    /**
     * Returns true for a reachability goal, which at least one execution should satisfy. Its monitor counts as
     * {@linkplain Monitor#judged checked} once the goal is reached.
     */
    default boolean isSituation() {
        return false;
    }

    /**
     * Returns true if every execution should check this invariant, and not only those with a certain fault or event.
     */
    default boolean appliesToEachExecution() {
        return false;
    }

    /**
     * Returns the time that a liveness property may take after faults stop, or null if it has the whole recovery phase.
     */
    default @Nullable Duration within() {
        return null;
    }

    /**
     * Returns the precondition for checking this invariant, as a noun phrase. Reports show it if no execution met it.
     * It is empty if many applications never meet it, so that a warning would be noise.
     */
    default String needs() {
        return "a node that exposes its state, or a client command";
    }
}
