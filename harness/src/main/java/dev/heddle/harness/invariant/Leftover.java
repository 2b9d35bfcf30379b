package dev.heddle.harness.invariant;

import dev.heddle.harness.log.Clause;

/**
 * The things of one origin that a node has acquired since the first command, and still has.
 *
 * @param what their kind and origin, such as {@code threads created at Server.java:12}
 * @param count their number. Things that were created together, such as the workers of a pool, count once.
 * @param lasting the number of those that no timer is going to end
 */
public record Leftover(String node, Clause what, int count, int lasting) {}
