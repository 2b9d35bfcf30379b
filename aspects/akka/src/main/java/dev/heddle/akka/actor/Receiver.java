package dev.heddle.akka.actor;

import akka.dispatch.Envelope;
import dev.heddle.harness.delivery.Endpoint;
import dev.heddle.harness.delivery.Message;

/** A receiver of messages from the network: an actor, a node or an ask. */
public interface Receiver {
    Endpoint endpoint();

    /**
     * Passes on a message that has arrived at the receiver's node.
     *
     * @param arrived the engine's record of the message
     */
    void accept(Envelope envelope, Message arrived);
}
