package dev.heddle.harness.invariant;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An invariant as the recovery phase sees it. */
public interface Goal {
    /** Returns the time that the invariant may take after faults stop, or null if it has the whole recovery phase. */
    default @Nullable Duration within() {
        return null;
    }

    /** Returns true while the invariant is not satisfied. */
    boolean isAwaited();

    /** Returns the violation if the recovery phase were over now, or null. */
    default @Nullable Violation violation() {
        return null;
    }

    /** Returns the queries whose replies the invariant awaits. */
    default List<Query> queries() {
        return List.of();
    }

    /** See {@link Monitor#polls}. */
    default boolean polls() {
        return false;
    }

    /** See {@link Monitor#mustLast}. */
    default boolean mustLast() {
        return false;
    }

    /** See {@link Monitor#allReadings}. */
    default Map<ReadValue, String> readings() {
        return Map.of();
    }

    /** Leaves the invariant undecided in this execution. The clause gives the reason and the remedy. */
    default void giveUp(String clause) {}
}
