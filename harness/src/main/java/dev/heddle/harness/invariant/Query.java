package dev.heddle.harness.invariant;

import java.util.List;

/**
 * A command that a client sends during a recovery phase, because a monitor needs the reply.
 *
 * @param nodes the nodes that can reply; the first attempt goes to the first node, and retries go to all of them
 */
public record Query(String client, List<String> nodes, String text) {}
