package dev.heddle.api.internal;

import dev.heddle.api.NodeSpec;

/**
 * An actor within a node, as the receiver of commands.
 *
 * @param name the name of the node
 * @param path the path of the actor, without its first slash
 */
public record ChildActor<S>(String name, String path) implements NodeSpec<S> {}
