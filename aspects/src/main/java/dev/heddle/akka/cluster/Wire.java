package dev.heddle.akka.cluster;

import akka.actor.ActorPath;
import akka.actor.Address;
import akka.remote.WireFormats.SerializedMessage;
import java.util.Map;
import java.util.function.Consumer;

/** The network between the nodes of a cluster, as one node sees it. */
public interface Wire {
    /** Returns the address of the node. */
    Address address();

    /** Returns the transport of the node that is running at an address, or null. */
    SimulatedTransport at(Address address);

    /**
     * Sends a message to another node. It is lost if no process runs there.
     *
     * @param message the message to show in traces
     * @param lossless true if the network must deliver it, unless the receiver crashes
     * @param arrives called with the receiver's transport when it arrives
     */
    void send(ActorPath to, Object message, boolean lossless, Consumer<SimulatedTransport> arrives);

    /** Returns the entries of a durable store of this node. They survive crashes. */
    Map<String, SerializedMessage> durableData(String store);

    /** Reports a message that cannot be serialized. */
    void failed(Throwable cause);
}
