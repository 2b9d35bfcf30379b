/**
 * The API: a method returns a {@link dev.heddle.api.Scenario}, which describes the nodes, their clients, and the
 * properties that must hold. The packages {@code dev.heddle.api.akka} and {@code dev.heddle.api.pekko} add actors.
 *
 * <p>This package and its subpackages are stable, except for {@code experimental} and for the parts that are marked
 * {@link dev.heddle.api.Experimental}. So are {@code dev.heddle.Heddle} and {@code dev.heddle.junit}. All other
 * packages are internal, even if their classes are public.
 */
@NullMarked
package dev.heddle.api;

import org.jspecify.annotations.NullMarked;
