package dev.heddle.raft.config;

import static dev.heddle.raft.config.Need.CHECK_QUORUM;
import static dev.heddle.raft.config.Need.COMPACTION;
import static dev.heddle.raft.config.Need.EXCEPTIONS;
import static dev.heddle.raft.config.Need.FIVE_SERVERS;
import static dev.heddle.raft.config.Need.LEASE;
import static dev.heddle.raft.config.Need.MEMBERSHIP_CHANGES;
import static dev.heddle.raft.config.Need.PRE_VOTE;
import static dev.heddle.raft.config.Need.READS_AND_RETRIES;
import static dev.heddle.raft.config.Need.REORDERING;
import static dev.heddle.raft.config.Need.THREE_SERVERS;
import static dev.heddle.raft.config.Need.TWO_SERVERS;

import dev.heddle.raft.Rules;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * A known defect in Raft implementations: one wrong decision in {@link Rules}. The first eight were found in akka-raft
 * by the study "Fuzzing Raft for Fun and Publication"; each of the others cites its source.
 */
public enum Bug {
    /** A server that also grants a retried RequestVote is counted twice. */
    RAFT_45("a candidate counts grants instead of voters, so a voter that grants twice counts twice"),
    /** Servers that granted their vote in an earlier term may vote for another candidate in the current term. */
    RAFT_46("a candidate counts votes that were granted in an earlier term"),
    /** A server that forgets its vote can vote for a second candidate in the same term. */
    RAFT_56("a server forgets its vote when it hears from the leader of its term"),
    /** A new leader uses nextIndex values from an earlier term, which may point past the end of its log. */
    RAFT_58A("a new leader initializes nextIndex and matchIndex only on receiving a message from itself"),
    /** The AppendEntries consistency check passes even if the follower's first entry is missing or conflicts. */
    RAFT_58B("the log consistency check passes whenever prevLogIndex is 0 or 1"),
    /** The most frequent matchIndex can be higher than the last index replicated on a majority. */
    RAFT_42("the leader commits the most frequent matchIndex instead of the majority's"),
    /** A delayed AppendEntries with fewer entries erases acknowledged entries. */
    RAFT_66("a follower always truncates its log after prevLogIndex before appending entries", REORDERING),
    /** A server restarted by its supervisor has forgotten its vote and its log. */
    RAFT_62("term, vote and log are kept in memory only", EXCEPTIONS),

    /** A crash between two writes leaves the old term without its vote. Seen in hashicorp/raft#661. */
    VOTE_NOT_ATOMIC("term and vote are written separately, and the old vote is cleared first", THREE_SERVERS),
    /** A crash loses votes and entries that other servers rely on. Seen in nodedb#161. */
    REPLY_BEFORE_PERSIST("votes and entries are acknowledged before they are synced"),
    /** The vote is granted without comparing the logs (§5.4.1). Seen in openraft#1220. */
    STEP_DOWN_GRANTS("a leader or candidate that steps down for a newer term also grants its vote"),
    /**
     * A later leader can overwrite an entry from an earlier term even if a majority has stored it (§5.4.2, Figure 8).
     * Seen in logcabin#44.
     */
    COMMIT_PRIOR_TERM("the leader commits entries of earlier terms by counting replicas"),
    /** Entries after the prefix known to match may come from a deposed leader. Seen in databend#3914. */
    COMMIT_PAST_VERIFIED("a follower commits up to leaderCommit, beyond what the leader has verified", THREE_SERVERS),
    /** The entries are sent with prevLogIndex 0, so the follower stores them from index 1. Seen in openraft#1795. */
    APPEND_AFTER_READ_ERROR("a leader that cannot read the next entry sends later ones without a previous index",
            COMPACTION),
    /** Entries may already be committed without the leader knowing it. Seen in CCF#5674. */
    COMMITTED_LOST_ON_STEPDOWN("a leader that steps down drops the entries it does not know to be committed"),
    /** The state machine starts empty and does not catch up. Seen in openraft#1246. */
    NO_REAPPLY_AFTER_RESTART("a restarted server does not apply the entries in its log"),
    /** Acknowledged entries after the snapshot are lost. Seen in camunda#6092. */
    SNAPSHOT_OLDER_THAN_LOG("a snapshot replaces the whole log, even a log that is further ahead",
            COMPACTION, REORDERING, THREE_SERVERS),
    /** A deposed leader's uncommitted entries remain after the snapshot. Seen in openraft#559 and #753. */
    SNAPSHOT_KEEPS_CONFLICT("entries after a snapshot survive although the log conflicts with it",
            COMPACTION, FIVE_SERVERS),
    /** A server that uses the snapshot's membership computes the wrong quorum. Seen in openraft#1808. */
    SNAPSHOT_STALE_CONFIG("a snapshot carries the membership of the previous snapshot",
            COMPACTION, MEMBERSHIP_CHANGES),
    /** Index 0 precedes entry 1, not the first entry after a snapshot. Seen in RedisLabs/raft#49. */
    APPEND_ZERO_AFTER_COMPACTION("prevLogIndex 0 is read as the end of the snapshot", COMPACTION, REORDERING),
    /** Majorities of the applied and the latest membership may be disjoint. Seen in etcd#7280. */
    CAMPAIGN_UNAPPLIED_CONFIG("a candidate uses the membership it has applied, not the latest in its log",
            MEMBERSHIP_CHANGES),
    /**
     * Two competing single-server changes can have disjoint majorities. Seen in Ongaro's report to raft-dev on
     * 2015-07-10.
     */
    SINGLE_SERVER_CHANGE("the membership changes one server at a time before the leader has committed in its term",
            MEMBERSHIP_CHANGES),
    /** Majorities of the committed and the latest membership may be disjoint. Seen in NuRaft#67. */
    LEADER_IGNORES_UNCOMMITTED_CONFIG("a new leader ignores the uncommitted membership in its log",
            MEMBERSHIP_CHANGES),
    /** The cluster may need the log of a removed server to elect a leader (thesis §4.2.2). Seen in etcd#10563. */
    REMOVE_LEADER_WEDGES("a server that is being removed no longer stands for election",
            MEMBERSHIP_CHANGES, TWO_SERVERS),
    /**
     * A new leader may not know about all entries that the previous leader committed. Seen in etcd#7331 and tikv#9239.
     */
    READ_INDEX_BEFORE_COMMIT("a leader serves reads before it has committed an entry of its term", READS_AND_RETRIES),
    /** A deposed leader does not know about the entries that a later leader has committed. Seen in d-engine#381. */
    READ_BEFORE_QUORUM("a leader serves reads before a majority has confirmed its leadership",
            READS_AND_RETRIES, THREE_SERVERS),
    /**
     * A reply to an earlier round does not show that the server was still the leader when the read arrived. Seen in
     * etcd#20418.
     */
    STALE_READ_INDEX_CONTEXT("late replies to an earlier round of heartbeats confirm a read",
            READS_AND_RETRIES, THREE_SERVERS),
    /** One poorly connected server repeatedly deposes the leader. Described by Howard and Abraham in 2020. */
    NO_PREVOTE_LIVELOCK("a partially connected server keeps deposing a healthy leader", PRE_VOTE, CHECK_QUORUM),
    /**
     * If enough servers ask for pre-votes simultaneously, none can be elected. Seen in rabbitmq/ra#439 and
     * canonical/raft#279.
     */
    PREVOTE_DEADLOCK("pre-candidates reject each other's pre-vote requests", PRE_VOTE),
    /** The old leader never learns of the new term, and the server stays cut off. Seen in etcd#8334. */
    PREVOTE_CHECKQUORUM("a server in a newer term does not answer the leader of an older one",
            PRE_VOTE, CHECK_QUORUM),
    /** Servers that hear from the old leader refuse to elect another one. Seen in openraft#2080. */
    OLD_LEADER_BLOCKS("a leader that cannot reach a majority does not step down", PRE_VOTE, CHECK_QUORUM),
    /** Without client sessions, servers cannot detect a retry (thesis §6.3). */
    DUPLICATE_APPLY("a command that a client retries is applied each time", READS_AND_RETRIES),
    /** The lease can outlast the election timeout of a follower whose clock runs faster (thesis §6.4.1). */
    LEASE_READ_SKEW("a leader's lease does not allow for clock drift", LEASE, READS_AND_RETRIES, THREE_SERVERS);

    private final String summary;
    private final List<Need> needs;

    Bug(String summary, Need... needs) {
        this.summary = summary;
        this.needs = List.of(needs);
    }

    /** Returns the name that users type, such as {@code raft-58a}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns a one-line description of the bug. */
    public String summary() {
        return summary;
    }

    /** Returns the conditions required for the bug to cause a violation. */
    public List<Need> needs() {
        return needs;
    }

    /**
     * Returns the bug with this id.
     *
     * @throws IllegalArgumentException if there is none; the message lists the known ids
     */
    public static Bug of(String id) {
        return Arrays.stream(values())
                .filter(bug -> bug.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown bug '" + id + "' (known bugs: "
                        + Arrays.stream(values()).map(Bug::id).collect(Collectors.joining(", ")) + ")"));
    }
}
