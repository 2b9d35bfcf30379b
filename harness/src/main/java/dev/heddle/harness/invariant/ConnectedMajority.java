package dev.heddle.harness.invariant;

import java.util.BitSet;

/** A search for a majority of nodes that are all connected to each other. */
public final class ConnectedMajority {
    /** The maximum number of nodes that are left out; each one doubles the search space. */
    private static final int MOST_OUTSIDE = 8;

    private ConnectedMajority() {}

    /** Connectivity between nodes. */
    @FunctionalInterface
    public interface Link {
        /** Returns true if messages from one node reach the other. */
        boolean carries(int from, int to);
    }

    /**
     * Returns true if a majority of the nodes, leaving out at most eight, are connected to each other in both
     * directions.
     */
    public static boolean hasMajority(BitSet nodes, Link link) {
        int outside = (nodes.cardinality() - 1) / 2;
        return !nodes.isEmpty() && exists((BitSet) nodes.clone(), Math.min(outside, MOST_OUTSIDE), link);
    }

    /** Finds two nodes that are not connected, and tries leaving out each in turn. */
    private static boolean exists(BitSet nodes, int outside, Link link) {
        for (int one = nodes.nextSetBit(0); one >= 0; one = nodes.nextSetBit(one + 1)) {
            for (int other = nodes.nextSetBit(one + 1); other >= 0; other = nodes.nextSetBit(other + 1)) {
                if (!link.carries(one, other) || !link.carries(other, one)) {
                    return outside > 0
                            && (existsWithout(one, nodes, outside, link) || existsWithout(other, nodes, outside, link));
                }
            }
        }
        return true;
    }

    private static boolean existsWithout(int node, BitSet nodes, int outside, Link link) {
        nodes.clear(node);
        boolean exists = exists(nodes, outside - 1, link);
        nodes.set(node);
        return exists;
    }
}
