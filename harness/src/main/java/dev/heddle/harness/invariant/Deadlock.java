package dev.heddle.harness.invariant;

import dev.heddle.harness.support.text.Clause;
import java.util.List;

/**
 * Threads that will wait forever.
 *
 * @param nodes the names of the threads' nodes
 * @param kind a one-word name for the kind of deadlock
 * @param description one line that shows which thread is waiting for which, and where. Its subjects are the threads.
 */
public record Deadlock(List<String> nodes, String kind, Clause description) {
    /** The id of the invariant that a deadlock violates. */
    public static final String INVARIANT = "no-deadlock";
}
