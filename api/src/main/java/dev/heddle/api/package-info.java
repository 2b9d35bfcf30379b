/**
 * The API: a method returns a {@link dev.heddle.api.Scenario}, which describes the nodes, their clients, and the
 * properties that must hold. The packages {@code dev.heddle.api.akka} and {@code dev.heddle.api.pekko} add actors.
 */
@NullMarked
package dev.heddle.api;

import org.jspecify.annotations.NullMarked;
