package dev.heddle.examples.failover;

import akka.actor.ActorRef;
import java.util.SortedMap;

/**
 * The initial role of a controller and the nodes it works with.
 *
 * @param peer the other controller
 * @param switches the switches by name
 */
record Post(boolean master, ActorRef peer, SortedMap<String, ActorRef> switches) {}
