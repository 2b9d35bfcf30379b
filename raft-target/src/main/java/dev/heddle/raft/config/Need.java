package dev.heddle.raft.config;

/**
 * A condition required for a {@link Bug} to cause a violation, in addition to crashes, recoveries and client appends.
 */
public enum Need {
    /** Servers request pre-votes before they start an election (thesis §9.6). */
    PRE_VOTE,
    /** A leader steps down if it cannot reach a majority (thesis §6.2). */
    CHECK_QUORUM,
    /** Leaders answer reads under a lease (thesis §6.4.1). */
    LEASE,
    /** Servers replace applied entries with snapshots (§7). */
    COMPACTION,
    /** Clients issue reads (thesis §6.4) and retry their requests (thesis §6.3). */
    READS_AND_RETRIES,
    /** Clients change the membership (§6). */
    MEMBERSHIP_CHANGES,
    /** A cluster of two servers. */
    TWO_SERVERS,
    /** A cluster of three servers, in which two majorities can overlap in a single server. */
    THREE_SERVERS,
    /** A cluster of five servers, in which two can hold entries that no majority has. */
    FIVE_SERVERS,
    /** The network reorders messages. */
    REORDERING,
    /** Handlers throw, and a supervisor restarts their server. */
    EXCEPTIONS
}
