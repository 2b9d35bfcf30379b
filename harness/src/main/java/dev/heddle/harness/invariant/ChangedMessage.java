package dev.heddle.harness.invariant;

import java.util.List;

/**
 * A message whose contents were changed while it was in flight.
 *
 * @param nodes the names of the nodes that sent and received it, without duplicates
 * @param from the sending actor's name, such as {@code n1/worker}
 * @param to the receiving actor's name
 * @param kind the name of the message's class
 * @param sent its text when it was sent
 * @param received its text when it was delivered
 */
public record ChangedMessage(
        List<String> nodes, String from, String to, String kind, String sent, String received) {}
