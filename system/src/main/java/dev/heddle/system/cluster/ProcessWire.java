package dev.heddle.system.cluster;

import dev.heddle.harness.delivery.Endpoint;
import dev.heddle.harness.delivery.Message;
import java.util.function.Consumer;

/** The end of the network in one process, as the senders of messages see it. */
public interface ProcessWire {
    /** Returns the latest actor system at an address, or null. */
    RemoteSystem systemAt(SystemAddress address);

    /** Called when another node sends a message that takes an inbound lane. */
    void expect(Message sent);

    /**
     * Takes an arriving message.
     *
     * @param arrives called with the receiving system, once that system listens
     * @param lane the recipient, or null if the message takes no lane
     */
    void receive(SystemAddress to, Consumer<RemoteSystem> arrives, Endpoint lane, Message arrived);
}
