package dev.heddle.harness.invariant;

import dev.heddle.harness.support.text.Clause;

/**
 * The resources from one origin that a node has acquired since the first command and still holds.
 *
 * @param what their kind and origin, such as {@code threads created at Server.java:12}
 * @param count the number of resources. Resources that were created together, such as a pool's workers, count once.
 */
public record Leftover(String node, Clause what, int count) {}
