package dev.heddle.harness.world;

import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import java.time.Duration;
import java.util.List;

/**
 * The options that are the same for all executions in a world.
 *
 * @param maxClockSkew the maximum offset of a node's clocks that a strategy may choose
 */
public record WorldOptions(List<String> nodes, NetworkKind network, Timing timing, Duration maxClockSkew,
        ServerFaults serverFaults, List<LossLimit> lossLimits) {
    public WorldOptions {
        nodes = List.copyOf(nodes);
        checkNames(nodes);
    }

    /** Creates options with the default server faults, and without limits on losses. */
    public WorldOptions(List<String> nodes, NetworkKind network, Timing timing, Duration maxClockSkew) {
        this(nodes, network, timing, maxClockSkew, ServerFaults.DEFAULT, List.of());
    }

    /**
     * Checks that node names are distinct, can be written in a schedule, and are not client names.
     *
     * @throws IllegalArgumentException if a name is not valid; the message is shown to the user
     */
    public static void checkNames(List<String> nodes) {
        if (nodes.isEmpty() || nodes.stream().distinct().count() != nodes.size()) {
            throw new IllegalArgumentException("there must be at least one node, and names must be distinct: " + nodes);
        }
        for (String name : nodes) {
            if (!name.matches("[A-Za-z0-9._-]+")) {
                throw new IllegalArgumentException(
                        "invalid node name '" + name + "'; use letters, digits, '.', '_' and '-'");
            }
            if (name.matches("c[0-9]+")) {
                throw new IllegalArgumentException(
                        "invalid node name '" + name + "': clients are called c1, c2, …; rename the node");
            }
        }
    }
}
