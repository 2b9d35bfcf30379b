package dev.heddle.system.cluster;

import dev.heddle.system.journal.StoredObject;

/** An actor system's transport, as seen by other systems' transports. */
public interface RemoteSystem {
    /**
     * A message on the wire.
     *
     * @param recipient the path of the receiving actor
     * @param sender the path of the sending actor, or null
     */
    record WireMessage(StoredObject content, String recipient, String sender, boolean heartbeat) {}

    SystemAddress address();

    /** Returns the number that distinguishes this incarnation from others at the same address. */
    long uid();

    /** Returns true once the transport has been shut down. */
    boolean isClosed();

    /** Returns true if the system deserializes the messages to different actors in parallel. */
    boolean hasSeveralInboundLanes();

    void receive(RemoteSystem from, WireMessage message);

    /** Called when another system has accepted a message from this one. */
    void acceptedBy(RemoteSystem other);

    /** Called on notification that another system has quarantined this one. */
    void quarantinedBy(RemoteSystem other);

    /** Called on notification that another system is terminating. */
    void ended(RemoteSystem other);
}
