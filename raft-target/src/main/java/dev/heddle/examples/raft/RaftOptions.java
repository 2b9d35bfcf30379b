package dev.heddle.examples.raft;

import dev.heddle.api.Setup;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.raft.config.RaftFeatures;
import java.time.Duration;

/**
 * The scenario's options for features beyond Figure 2 of the Raft paper; all are off by default.
 *
 * @param preVote servers ask for pre-votes
 * @param checkQuorum leaders that cannot reach a majority step down
 * @param fastBackup leaders skip a whole term after a mismatch
 * @param lease leaders serve reads under a lease
 * @param compaction servers replace applied entries with snapshots
 * @param clients the kind of requests that clients send
 * @param admin true if clients also change the membership and transfer leadership
 */
record RaftOptions(
        Switch preVote,
        Switch checkQuorum,
        Switch fastBackup,
        Switch lease,
        Switch compaction,
        Clients clients,
        boolean admin) {
    private static final Duration CLOCK_SKEW = Duration.ofMillis(10);
    /** The maximum clock skew if leases are enabled; small enough that a lease outlasts the heartbeat interval. */
    private static final Duration CLOCK_SKEW_WITH_LEASES = Duration.ofMillis(20);

    /** The lease settings. Each of two clocks may drift from one bound of the skew to the other. */
    private static final RaftFeatures.Lease LEASE = RaftFeatures.Lease.allowing(CLOCK_SKEW_WITH_LEASES.multipliedBy(4));
    /** The maximum number of entries before a snapshot; low because executions are short. */
    private static final int MOST_ENTRIES_KEPT = 4;
    private static final int CHUNK_CHARACTERS = 12;

    /** A feature that is off, on, or chosen at random for each execution. */
    enum Switch {
        ON, OFF, RANDOM;

        boolean drawn(Rng draws) {
            boolean heads = draws.chance(0.5);
            return this == ON || this == RANDOM && heads;
        }
    }

    /** A feature that is the same in all executions. */
    private enum Constant {
        ON, OFF
    }

    /** The kind of requests that clients send. */
    enum Clients {
        APPEND, WORDS, KV, LIST, REGISTER;

        boolean isReadyMade() {
            return this == LIST || this == REGISTER;
        }

        boolean hasKeys() {
            return this == KV || this == REGISTER;
        }
    }

    static RaftOptions of(Setup setup) {
        Switch features = setup.option(
                "features", "default for all optional features below", Switch.OFF);
        return new RaftOptions(
                setup.option("pre-vote", "servers ask for pre-votes before an election (thesis 9.6)", features),
                setup.option("check-quorum", "leaders step down without a quorum (thesis 6.2)", features),
                setup.option("fast-backup", "leaders skip a whole term after a mismatch (5.3)", features),
                setup.option("lease", "leaders serve reads under a lease (thesis 6.4.1)", features),
                setup.option("compaction", "servers replace applied entries with snapshots (7)", features),
                setup.option("clients", "append: only 'append w1'; words: with sessions, retries and reads; kv: a"
                        + " key-value store; list, register: the ready-made workloads", Clients.APPEND),
                setup.option("admin", "clients also change the membership and the leader", Constant.OFF)
                        == Constant.ON);
    }

    /** Returns the maximum error of a node's clock, in either direction. */
    Duration maxClockSkew() {
        return lease == Switch.OFF ? CLOCK_SKEW : CLOCK_SKEW_WITH_LEASES;
    }

    /**
     * Returns true if the cluster recovers even if some links stay cut, as long as a majority is connected (thesis
     * §9.6).
     */
    boolean standsSeveredLinks() {
        return preVote == Switch.ON && checkQuorum == Switch.ON;
    }

    /** Returns the features for an execution, which are the same on all of its nodes. */
    RaftFeatures features(long executionSeed) {
        Rng draws = new Rng(executionSeed);
        RaftFeatures features = RaftFeatures.figure2()
                .withPreVote(preVote.drawn(draws))
                .withCheckQuorum(checkQuorum.drawn(draws))
                .withFastBackup(fastBackup.drawn(draws))
                .withSnapshotChunk(CHUNK_CHARACTERS);
        if (lease.drawn(draws)) {
            features = features.withLease(LEASE);
        }
        if (compaction.drawn(draws)) {
            features = features.withCompactEvery(1 + draws.nextInt(MOST_ENTRIES_KEPT));
        }
        return features;
    }
}
