package dev.heddle.harness.invariant;

import java.util.List;

/**
 * A command that a client sends during a fair end, because a monitor needs the answer.
 *
 * @param nodes the nodes that can answer; each repetition of the query goes to the next node
 */
public record Query(String client, List<String> nodes, String text) {}
