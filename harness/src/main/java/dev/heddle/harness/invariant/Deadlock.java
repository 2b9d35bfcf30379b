package dev.heddle.harness.invariant;

import dev.heddle.harness.log.Clause;
import java.util.List;

/**
 * Threads that will wait forever.
 *
 * @param nodes the names of the threads' nodes
 * @param kind a word for the kind of deadlock
 * @param description one line that tells who waits for whom, and where. Its subjects are the threads.
 */
public record Deadlock(List<String> nodes, String kind, Clause description) {}
