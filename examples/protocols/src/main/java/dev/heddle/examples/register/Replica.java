package dev.heddle.examples.register;

import akka.actor.Actor;

/** A node that holds a copy of the register. */
interface Replica extends Actor {
    /** Returns the node's current copy. */
    Copy copy();
}
