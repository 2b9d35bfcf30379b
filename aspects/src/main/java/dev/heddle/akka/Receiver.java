package dev.heddle.akka;

import akka.dispatch.Envelope;
import dev.heddle.harness.world.Endpoint;

/** A receiver of messages: an actor, a node or an ask. */
abstract class Receiver {
    /** Returns the receiver's address, or null if it belongs to no node. */
    abstract Endpoint endpoint();

    /** Handles a message completely before it returns. */
    abstract void accept(Envelope envelope);
}
