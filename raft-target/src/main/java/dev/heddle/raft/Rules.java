package dev.heddle.raft;

import dev.heddle.raft.config.Bug;
import dev.heddle.raft.log.Entries;
import dev.heddle.raft.log.Log;
import dev.heddle.raft.log.Membership;
import dev.heddle.raft.log.Snapshot;
import dev.heddle.raft.quorum.Progress;
import dev.heddle.raft.quorum.VoterSet;
import dev.heddle.raft.quorum.Votes;
import dev.heddle.raft.storage.JournalRecord;
import dev.heddle.raft.storage.Recovered;
import dev.heddle.raft.storage.Storage;
import dev.heddle.raft.storage.TermAndVote;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The decision rules of the Raft algorithm, one per method. A method contains both the correct behaviour and the faulty
 * behaviour of each {@link Bug} that affects it. Section numbers refer to the extended Raft paper unless the thesis is
 * named.
 *
 * <p>Tests override a method to inject a bug that is not listed.
 */
public class Rules {
    private final Set<Bug> bugs;

    /** Creates rules with the given bugs enabled. Any combination is allowed. */
    public Rules(Collection<Bug> bugs) {
        this.bugs = EnumSet.noneOf(Bug.class);
        this.bugs.addAll(bugs);
    }

    /** Returns the rules as specified in the paper. */
    public static Rules correct() {
        return new Rules(Set.of());
    }

    private boolean has(Bug bug) {
        return bugs.contains(bug);
    }

    // ---- elections (§5.2, §5.4.1; thesis §9.6) ----

    /** Returns the empty vote set that a candidate starts with. */
    public Votes noVotes() {
        return has(Bug.RAFT_45) ? GrantCount.NONE : VoterSet.EMPTY;
    }

    /** Returns true if a candidate counts a reply; {@code replyTerm} is at most {@code currentTerm}. */
    boolean countsVoteReply(long replyTerm, long currentTerm) {
        return replyTerm == currentTerm || has(Bug.RAFT_46);
    }

    /** Returns a server's vote in the current term after it has heard from the leader of that term. */
    String voteAfterHearingLeader(String votedFor) {
        return has(Bug.RAFT_56) ? null : votedFor;
    }

    /**
     * Returns true if a server votes for a candidate. A server votes for at most one candidate per term, first come
     * first served (§5.2), and only if the candidate's log is at least as up to date as its own (§5.4.1).
     *
     * @param steppedDown true if this request made the server step down as leader or candidate
     */
    boolean grantsVote(RaftState state, RequestVote request, boolean steppedDown) {
        if (steppedDown && has(Bug.STEP_DOWN_GRANTS)) {
            return true;
        }
        return request.term() == state.currentTerm()
                && (state.votedFor() == null || state.votedFor().equals(request.candidate()))
                && isUpToDate(request, state.log());
    }

    /** Returns true if a server grants a pre-vote, which does not commit it to a real vote (thesis §9.6). */
    boolean grantsPreVote(RaftState state, RequestVote request, boolean hearsLeader) {
        if (state.role() != Role.FOLLOWER && has(Bug.PREVOTE_DEADLOCK)) {
            return false;
        }
        return !hearsLeader && request.term() > state.currentTerm() && isUpToDate(request, state.log());
    }

    /**
     * Returns true if the candidate's log is at least as up to date: a later last term, or an equal one and no fewer
     * entries (§5.4.1).
     */
    private static boolean isUpToDate(RequestVote request, Log log) {
        return request.lastLogTerm() > log.lastTerm()
                || request.lastLogTerm() == log.lastTerm() && request.lastLogIndex() >= log.lastIndex();
    }

    /** Returns the state of a server that has become a follower in a newer term (§5.1). */
    RaftState enterTerm(RaftState before, RaftState follower) {
        return before.role() == Role.LEADER && has(Bug.COMMITTED_LOST_ON_STEPDOWN)
                ? follower.withLog(follower.log().truncateFrom(follower.commitIndex() + 1))
                : follower;
    }

    /** Returns true if a server asks for pre-votes before it starts an election (thesis §9.6). */
    boolean asksForPreVotes(boolean preVote) {
        return preVote && !has(Bug.NO_PREVOTE_LIVELOCK);
    }

    /**
     * Returns true if a server ignores a vote request, given whether it has recently heard from a leader (§6; thesis
     * §4.2.3).
     */
    boolean ignoresVoteRequest(boolean hearsLeader) {
        return hearsLeader && !has(Bug.NO_PREVOTE_LIVELOCK);
    }

    /** Returns true if a leader steps down, given whether a majority replied within an election timeout. */
    boolean stepsDownWithoutQuorum(boolean majorityAnswered) {
        return !majorityAnswered && !has(Bug.OLD_LEADER_BLOCKS);
    }

    // ---- replication (§5.3, §5.4) ----

    /** Initializes nextIndex to the leader's last index + 1 and matchIndex to 0 (Figure 2). */
    public RaftState startLeading(RaftState leader, Effects effects) {
        if (has(Bug.RAFT_58A)) {
            effects.send(leader.leader(), new InitializeProgress(leader.currentTerm(), leader.leader()));
            return leader;
        }
        return initializeProgress(leader);
    }

    private static RaftState initializeProgress(RaftState leader) {
        return leader.withProgress(Progress.startingAt(leader.log().lastIndex() + 1, leader.progress().servers()));
    }

    /** Returns true if a follower's log passes the consistency check (Figure 2, AppendEntries rule 2). */
    boolean hasPreviousEntry(Log log, long prevLogIndex, long prevLogTerm) {
        return prevLogIndex <= 1 && has(Bug.RAFT_58B) || log.matches(prevLogIndex, prevLogTerm);
    }

    /**
     * Adds a leader's entries to a follower's log: truncates only at a conflict, and appends the entries that are
     * missing (Figure 2, AppendEntries rules 3 and 4). Returns {@code log} itself if it already contains all entries.
     */
    Log merge(Log log, long prevLogIndex, Entries entries, long commitIndex) {
        long previous = prevLogIndex == 0 && has(Bug.APPEND_ZERO_AFTER_COMPACTION) ? log.baseIndex() : prevLogIndex;
        int covered = (int) Math.min(entries.size(), Math.max(0, log.baseIndex() - previous));
        if (has(Bug.RAFT_66)) {
            long kept = Math.max(previous, log.baseIndex());
            return entries.isEmpty() ? log : log.truncateFrom(kept + 1).appendAll(entries, covered);
        }
        for (int i = covered; i < entries.size(); i++) {
            long index = previous + 1 + i;
            if (index > log.lastIndex()) {
                return log.appendAll(entries, i);
            }
            if (log.termAt(index) != entries.get(i).term()) {
                if (index <= commitIndex) {
                    throw new IllegalStateException("the leader's entry " + entries.get(i) + " conflicts with "
                            + log.entryAt(index) + ", committed at index " + index);
                }
                return log.truncateFrom(index).appendAll(entries, i);
            }
        }
        return log;
    }

    /** Returns the highest index replicated on a majority: the (n/2+1)-th largest of n values. Sorts the array. */
    long majorityIndex(long[] matchIndexes) {
        Arrays.sort(matchIndexes);
        return has(Bug.RAFT_42) ? mostFrequent(matchIndexes) : matchIndexes[(matchIndexes.length - 1) / 2];
    }

    /** Returns the most frequent value, or the highest such value if there is a tie. */
    private static long mostFrequent(long[] sorted) {
        long mostFrequent = 0;
        int most = 0;
        int run = 0;
        for (int i = 0; i < sorted.length; i++) {
            run = i > 0 && sorted[i] == sorted[i - 1] ? run + 1 : 1;
            if (run >= most) {
                most = run;
                mostFrequent = sorted[i];
            }
        }
        return mostFrequent;
    }

    /** Returns true if a leader may commit an entry from {@code entryTerm} by counting replicas (§5.4.2). */
    public boolean commitsByCounting(long entryTerm, long currentTerm) {
        return entryTerm == currentTerm || has(Bug.COMMIT_PRIOR_TERM);
    }

    /**
     * Returns the index up to which a follower commits (Figure 2, AppendEntries rule 5).
     *
     * @param lastNewIndex the last index up to which the logs are known to agree
     */
    long followerCommitIndex(long leaderCommit, long lastNewIndex) {
        return has(Bug.COMMIT_PAST_VERIFIED) ? leaderCommit : Math.min(leaderCommit, lastNewIndex);
    }

    /**
     * Returns null, so that a follower whose next entry has been compacted receives the snapshot (§7). With
     * {@link Bug#APPEND_AFTER_READ_ERROR}, returns a request with at most {@code limit} entries to send instead.
     */
    AppendEntries appendInsteadOfSnapshot(RaftState leader, int limit) {
        if (!has(Bug.APPEND_AFTER_READ_ERROR)) {
            return null;
        }
        Log log = leader.log();
        return new AppendEntries(leader.currentTerm(), leader.leader(), 0, 0,
                log.entriesFrom(log.baseIndex() + 1, limit), leader.commitIndex());
    }

    /** Returns true if a server replies to a stale leader, which thereby learns the current term (§5.1). */
    boolean answersStaleLeader() {
        return !has(Bug.PREVOTE_CHECKQUORUM);
    }

    // ---- stable storage (Figure 2, "Persistent state on all servers") ----

    /** Writes and syncs the changes to term, vote and log before any of the step's messages are sent. */
    public void persist(RaftState before, RaftState after, Storage storage) {
        if (has(Bug.RAFT_62)) {
            return;
        }
        if (has(Bug.VOTE_NOT_ATOMIC) && before.currentTerm() != after.currentTerm() && before.votedFor() != null) {
            storage.write(new TermAndVote(before.currentTerm(), null));
            storage.sync();
        }
        Storage journal = has(Bug.REPLY_BEFORE_PERSIST) ? new SyncsBeforeWriting(storage) : storage;
        StateWriter.writeAndSync(before, after, journal);
    }

    // ---- snapshots and restarts (§7, Figure 13) ----

    /** Returns true if a follower installs a snapshot. A snapshot that ends at or before commitIndex is ignored. */
    boolean acceptsSnapshot(Log log, long snapshotLastIndex, long commitIndex) {
        return has(Bug.SNAPSHOT_OLDER_THAN_LOG)
                ? snapshotLastIndex >= log.baseIndex()
                : snapshotLastIndex > commitIndex;
    }

    /**
     * Returns the log with a snapshot at its beginning. Entries after it are kept if the log agrees with the
     * snapshot.
     */
    Log installSnapshot(Log log, Snapshot snapshot) {
        boolean agrees = log.matches(snapshot.lastIndex(), snapshot.lastTerm()) || has(Bug.SNAPSHOT_KEEPS_CONFLICT);
        return (agrees && !has(Bug.SNAPSHOT_OLDER_THAN_LOG) ? log : Log.empty()).startingWith(snapshot);
    }

    /** Returns the membership to store in a snapshot up to {@code lastIndex}, or null for the initial membership. */
    Membership snapshotMembership(Log log, long lastIndex) {
        return log.membershipAt(has(Bug.SNAPSHOT_STALE_CONFIG) ? log.baseIndex() : lastIndex);
    }

    /** Returns the last index that a starting server's state machine has applied: the end of the snapshot. */
    long appliedAtStart(Log log) {
        return has(Bug.NO_REAPPLY_AFTER_RESTART) ? log.lastIndex() : log.baseIndex();
    }

    // ---- membership changes (§6) ----

    /**
     * Returns the membership whose votes a candidate needs: the latest one in its log. Null stands for the
     * cluster's initial membership.
     */
    Membership candidateMembership(RaftState candidate) {
        Log log = candidate.log();
        return has(Bug.CAMPAIGN_UNAPPLIED_CONFIG)
                ? log.membershipAt(Math.max(log.baseIndex(), candidate.lastApplied()))
                : log.membership();
    }

    /**
     * Returns the membership that a leader replicates to: the latest in its log, or null for the initial membership.
     */
    Membership leaderMembership(RaftState leader) {
        Log log = leader.log();
        boolean ofEarlierLeader = has(Bug.LEADER_IGNORES_UNCOMMITTED_CONFIG)
                && log.membershipIndex() > leader.commitIndex()
                && log.termAt(log.membershipIndex()) < leader.currentTerm();
        return ofEarlierLeader ? log.membershipAt(Math.max(log.baseIndex(), leader.commitIndex())) : log.membership();
    }

    /** Returns the joint membership that a leader appends to begin a change. */
    Membership firstStep(Membership current, List<String> target) {
        return has(Bug.SINGLE_SERVER_CHANGE) ? oneServerTowards(current, target) : current.changingTo(target);
    }

    /** Adds one server from {@code target} or, if all are members, removes one server that is not in {@code target}. */
    private static Membership oneServerTowards(Membership current, List<String> target) {
        List<String> servers = new ArrayList<>(current.servers());
        for (String server : target) {
            if (!servers.contains(server)) {
                servers.add(server);
                return Membership.of(servers);
            }
        }
        servers.stream().filter(server -> !target.contains(server)).findFirst().ifPresent(servers::remove);
        return Membership.of(servers);
    }

    /**
     * Returns true if a server outside its latest membership may start an election. The cluster may need it until its
     * removal is committed (thesis §4.2.2).
     */
    boolean removedServerCampaigns(RaftState server) {
        return server.log().membershipIndex() > server.commitIndex() && !has(Bug.REMOVE_LEADER_WEDGES);
    }

    // ---- clients (§8; thesis §6.3, §6.4) ----

    /** Returns true if a session's command has already been applied. */
    public boolean isDuplicate(long lastSequence, long sequence) {
        return sequence <= lastSequence && !has(Bug.DUPLICATE_APPLY);
    }

    /** Returns true if the committed entry at {@code index} is the entry appended for a client in {@code term}. */
    public boolean isCommitted(Log log, long index, long term) {
        return log.matches(index, term);
    }

    /** Returns true if a leader may serve reads: it has committed an entry from its own term. */
    boolean servesReads(RaftState leader) {
        return leader.log().termAt(leader.commitIndex()) == leader.currentTerm()
                || has(Bug.READ_INDEX_BEFORE_COMMIT);
    }

    /** Returns true if a reply to {@code answeredRound} confirms a read that is waiting for {@code readRound}. */
    boolean confirmsRead(long answeredRound, long readRound) {
        return answeredRound >= readRound
                || has(Bug.READ_BEFORE_QUORUM)
                || has(Bug.STALE_READ_INDEX_CONTEXT) && answeredRound > 0 && answeredRound >= readRound - 1;
    }

    /**
     * Returns the lease duration, measured from the start of a heartbeat round that a majority acknowledged. No other
     * leader can be elected during this time.
     */
    long leaseNanos(long electionMinNanos, long maxDriftNanos) {
        return has(Bug.LEASE_READ_SKEW) ? electionMinNanos : electionMinNanos - maxDriftNanos;
    }

    // ---- helpers for the seeded bugs ----

    /** The number of votes received, including duplicate votes from the same server. */
    private record GrantCount(int count) implements Votes {
        static final Votes NONE = new GrantCount(0);

        @Override
        public Votes grant(String voter) {
            return new GrantCount(count + 1);
        }

        @Override
        public String toString() {
            return Integer.toString(count);
        }
    }

    /** A leader's message to itself that initializes its progress. */
    private record InitializeProgress(long term, String from) implements PrivateMessage {
        @Override
        public RaftState handle(RaftState state, Effects effects) {
            return state.role() == Role.LEADER && state.currentTerm() == term ? initializeProgress(state) : state;
        }

        @Override
        public String toString() {
            return "InitializeProgress{term=" + term + "}";
        }
    }

    /** A storage wrapper that syncs before each write instead of after it, so the latest write is never durable. */
    private record SyncsBeforeWriting(Storage storage) implements Storage {
        @Override
        public void write(JournalRecord written) {
            storage.sync();
            storage.write(written);
        }

        @Override
        public void sync() {}

        @Override
        public Recovered recover() {
            return storage.recover();
        }
    }
}
