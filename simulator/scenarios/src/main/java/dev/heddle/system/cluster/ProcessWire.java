package dev.heddle.system.cluster;

import dev.heddle.harness.world.delivery.Message;
import java.util.function.Consumer;

/** A process's network endpoint, as seen by message senders. */
public interface ProcessWire {
    /** Returns the latest actor system at an address, or null. */
    RemoteSystem systemAt(SystemAddress address);

    /** Called when another node sends a message that uses an inbound lane. */
    void expect(Message sent);

    /**
     * Receives an incoming message.
     *
     * @param arrives called with the receiving system, once that system is listening
     */
    void receive(SystemAddress to, Consumer<RemoteSystem> arrives, InboundPath path, Message arrived);
}
