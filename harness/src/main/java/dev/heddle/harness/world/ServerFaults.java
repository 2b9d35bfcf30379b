package dev.heddle.harness.world;

import dev.heddle.harness.world.delivery.Node;

/**
 * The fault settings for {@linkplain Node#isServer servers}.
 *
 * @param share the fraction of each kind of fault that goes to the servers as a whole
 * @param losePower false if servers are only killed, because they are not guaranteed to survive a power loss
 */
public record ServerFaults(double share, boolean losePower) {
    public static final ServerFaults DEFAULT = new ServerFaults(0.1, false);

    public ServerFaults {
        if (!(share >= 0 && share <= 1)) {
            throw new IllegalArgumentException(
                    "the fraction of server faults must be between 0 and 1, was " + share);
        }
    }

    /** Returns true if a node, which need not be a server, may lose power. */
    public boolean allowPowerLoss(Node node) {
        return losePower || !node.isServer();
    }
}
