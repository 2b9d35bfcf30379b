package dev.heddle.system.command;

import dev.heddle.api.Client;
import dev.heddle.api.RandomSource;
import java.util.List;
import java.util.function.BiFunction;

/**
 * A kind of command that clients send.
 *
 * @param nodes the names of the nodes that may receive it
 * @param receiver the path of the receiving actor, relative to the node's actor; empty for the node's actor
 * @param message creates a message
 */
record CommandSource(List<String> nodes, String receiver, BiFunction<RandomSource, Client, ?> message) {}
