package dev.heddle.akka.actor;

import akka.dispatch.Envelope;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import java.util.function.BiConsumer;

/**
 * A receiver of messages from the network: an actor, a node or an ask.
 *
 * @param onArrival forwards a message that has arrived at the receiver's node, given the engine's record of it
 */
public record Receiver(Endpoint endpoint, BiConsumer<Envelope, Message> onArrival) {}
