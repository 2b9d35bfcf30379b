package dev.heddle.system.cluster;

import dev.heddle.system.journal.StoredObject;

/** The transport of an actor system, as the transports of other systems see it. */
public interface RemoteSystem {
    /**
     * A message on the wire.
     *
     * @param recipient the path of the receiving actor
     * @param sender the path of the sending actor, or null
     */
    record WireMessage(StoredObject content, String recipient, String sender, boolean heartbeat) {}

    SystemAddress address();

    /** Returns the number that tells this incarnation from others at its address. */
    long uid();

    /** Returns true once the transport has been shut down. */
    boolean isClosed();

    void receive(RemoteSystem from, WireMessage message);

    /** Called when another system has accepted a message of this one. */
    void acceptedBy(RemoteSystem other);

    /** Called with the notice that another system has quarantined this one. */
    void quarantinedBy(RemoteSystem other);

    /** Called with the notice that another system is terminating. */
    void ended(RemoteSystem other);
}
