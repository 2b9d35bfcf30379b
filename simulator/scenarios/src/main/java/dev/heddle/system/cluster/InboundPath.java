package dev.heddle.system.cluster;

import dev.heddle.harness.world.delivery.Endpoint;

/**
 * The way that a message from another actor system takes through the receiver's transport.
 *
 * @param lane the lane, which is usually named after the recipient, or null if the message does not use a lane
 * @param control true for a heartbeat or another message of the control stream
 */
public record InboundPath(Endpoint lane, boolean control) {
    /** Returns true if a message on this path must not overtake an earlier message on the given path. */
    public boolean follows(InboundPath earlier) {
        return lane == null ? control == earlier.control : lane == earlier.lane;
    }
}
