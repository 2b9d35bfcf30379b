package dev.heddle.raft.config;

import java.time.Duration;

/**
 * The features beyond Figure 2, all off by default. All servers of a cluster must use the same features.
 *
 * @param preVote true if a server asks for pre-votes before it starts an election (thesis §9.6)
 * @param checkQuorum true if a leader steps down after an election timeout without replies from a majority, and servers
 *     that hear from a leader ignore vote requests (§6, thesis §6.2)
 * @param fastBackup true if the reply to a rejected AppendEntries contains a hint about the first difference between
 *     the logs, so that the leader can skip a whole term (§5.3)
 * @param lease the settings for reads under a leader's lease
 * @param compactEvery the number of applied entries after which a server takes a snapshot (§7); 0 for never
 * @param snapshotChunk the maximum number of snapshot characters in one InstallSnapshot
 */
public record RaftFeatures(boolean preVote, boolean checkQuorum, boolean fastBackup, Lease lease, int compactEvery,
        int snapshotChunk) {

    private static final RaftFeatures FIGURE_2 = new RaftFeatures(false, false, false, Lease.OFF, 0, 1 << 16);

    public RaftFeatures {
        if (compactEvery < 0 || snapshotChunk < 1) {
            throw new IllegalArgumentException("compactEvery must be non-negative and snapshotChunk must be positive,"
                    + " but got compactEvery=" + compactEvery + ", snapshotChunk=" + snapshotChunk);
        }
    }

    /**
     * The settings for reads under a leader's lease (thesis §6.4.1).
     *
     * @param on true if leaders use leases
     * @param maxDrift the maximum drift between two servers' clocks during an election timeout
     */
    public record Lease(boolean on, Duration maxDrift) {

        public static final Lease OFF = new Lease(false, Duration.ZERO);

        /** Returns settings that enable leases and tolerate the given clock drift. */
        public static Lease allowing(Duration maxDrift) {
            return new Lease(true, maxDrift);
        }
    }

    /** Returns the defaults: the basic algorithm of Figure 2, with all features off. */
    public static RaftFeatures figure2() {
        return FIGURE_2;
    }

    /** Returns true if an enabled feature reads the clock. */
    public boolean needClock() {
        return preVote || checkQuorum || lease.on();
    }

    public RaftFeatures withPreVote(boolean preVote) {
        return new RaftFeatures(preVote, checkQuorum, fastBackup, lease, compactEvery, snapshotChunk);
    }

    public RaftFeatures withCheckQuorum(boolean checkQuorum) {
        return new RaftFeatures(preVote, checkQuorum, fastBackup, lease, compactEvery, snapshotChunk);
    }

    public RaftFeatures withFastBackup(boolean fastBackup) {
        return new RaftFeatures(preVote, checkQuorum, fastBackup, lease, compactEvery, snapshotChunk);
    }

    public RaftFeatures withLease(Lease lease) {
        return new RaftFeatures(preVote, checkQuorum, fastBackup, lease, compactEvery, snapshotChunk);
    }

    public RaftFeatures withCompactEvery(int entries) {
        return new RaftFeatures(preVote, checkQuorum, fastBackup, lease, entries, snapshotChunk);
    }

    public RaftFeatures withSnapshotChunk(int characters) {
        return new RaftFeatures(preVote, checkQuorum, fastBackup, lease, compactEvery, characters);
    }
}
