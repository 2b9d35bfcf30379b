package dev.heddle.raft;

import java.util.Arrays;

/**
 * The voters of a membership, as bit masks of server positions (§6).
 *
 * @param current the servers; during a change, the old ones
 * @param next the servers after the change, 0 if there is no change
 */
record Voters(long current, long next) {

    long all() {
        return current | next;
    }

    boolean has(int server) {
        return (all() & 1L << server) != 0;
    }

    /**
     * Returns true if these servers are a majority; during a change, a majority of both the old and the new servers.
     */
    boolean majority(long servers) {
        return majority(current, servers) && (next == 0 || majority(next, servers));
    }

    private static boolean majority(long of, long servers) {
        return 2 * Long.bitCount(of & servers) > Long.bitCount(of);
    }

    /**
     * Returns the highest index that a majority has reached; during a change, both majorities must have reached it.
     * {@code indexes} has one index per server, by position.
     */
    long reached(long[] indexes, Rules rules) {
        if (next == 0 && Long.bitCount(current) == indexes.length) {
            return rules.majorityIndex(indexes);
        }
        long old = rules.majorityIndex(only(current, indexes));
        return next == 0 ? old : Math.min(old, rules.majorityIndex(only(next, indexes)));
    }

    private static long[] only(long servers, long[] indexes) {
        long[] chosen = new long[indexes.length];
        int count = 0;
        for (int i = 0; i < indexes.length; i++) {
            if ((servers & 1L << i) != 0) {
                chosen[count++] = indexes[i];
            }
        }
        return Arrays.copyOf(chosen, count);
    }
}
