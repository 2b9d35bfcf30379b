package dev.heddle.raft;

import dev.heddle.raft.log.Log;
import dev.heddle.raft.quorum.Progress;
import dev.heddle.raft.quorum.Votes;
import dev.heddle.raft.storage.Recovered;
import java.util.Objects;

/**
 * The state of one server (Figure 2, "State") as an immutable value. A step that changes nothing returns the same
 * instance.
 *
 * @param currentTerm the latest term the server has seen; durable
 * @param votedFor the candidate that received this server's vote in the current term, or null; durable
 * @param log the log; durable
 * @param commitIndex the highest index known to be committed
 * @param lastApplied the highest index passed to the state machine
 * @param role the server's role
 * @param leader the leader of the current term, or null if unknown
 * @param votes the votes that a candidate has received, including its own; none for other roles
 * @param unanswered the servers that have not replied to an RPC (§5.1), as a bit mask of positions
 * @param progress nextIndex and matchIndex of each server; outdated unless this server is the leader
 * @param extensions the state beyond Figure 2
 */
public record RaftState(
        long currentTerm,
        String votedFor,
        Log log,
        long commitIndex,
        long lastApplied,
        Role role,
        String leader,
        Votes votes,
        long unanswered,
        Progress progress,
        ExtensionState extensions) {

    /**
     * Returns the state of a server that starts with the contents of its storage (§5.1: "when servers start up, they
     * begin as followers").
     */
    static RaftState started(Recovered durable, long applied, Votes none, int servers) {
        Log log = durable.log();
        return new RaftState(durable.currentTerm(), durable.votedFor(), log, log.baseIndex(), applied,
                Role.FOLLOWER, null, none, 0, Progress.startingAt(1, servers), ExtensionState.NOTHING);
    }

    /** Returns true if a reply from the peer at this position is outstanding. */
    boolean awaits(int peer) {
        return (unanswered & 1L << peer) != 0;
    }

    /** Returns the leader state that Figure 2 does not cover. */
    Leadership leadership() {
        return extensions.leadership();
    }

    /** Returns the server to redirect clients to: the target of a leadership transfer, or else the known leader. */
    public String leaderHint() {
        String next = leadership().transferTo();
        return next == null ? leader : next;
    }

    /** Returns the state of a follower in a newer term, without a vote or a known leader. */
    RaftState inTerm(long term, Votes none) {
        return new RaftState(term, null, log, commitIndex, lastApplied, Role.FOLLOWER, null, none, 0, progress,
                extensions.withLeadership(Leadership.NONE));
    }

    /** Returns the state of a follower of this leader in the current term. */
    RaftState following(String leader, String votedFor, Votes none) {
        if (role == Role.FOLLOWER && Objects.equals(leader, this.leader) && Objects.equals(votedFor, this.votedFor)) {
            return this;
        }
        return new RaftState(currentTerm, votedFor, log, commitIndex, lastApplied,
                Role.FOLLOWER, leader, none, 0, progress, extensions.withLeadership(Leadership.NONE));
    }

    /** Returns the state of a server that is asking for pre-votes (thesis §9.6). */
    RaftState preCandidate(Votes ownVote, long unanswered) {
        return new RaftState(currentTerm, votedFor, log, commitIndex, lastApplied,
                Role.PRE_CANDIDATE, null, ownVote, unanswered, progress, extensions);
    }

    /** Returns the state of a candidate in the next term that has voted for itself. */
    RaftState candidate(String self, Votes ownVote, long unanswered) {
        return new RaftState(currentTerm + 1, self, log, commitIndex, lastApplied,
                Role.CANDIDATE, null, ownVote, unanswered, progress, extensions);
    }

    /** Returns the state of a newly elected leader, before its progress is initialized. */
    RaftState leading(String self, Votes none) {
        return new RaftState(currentTerm, votedFor, log, commitIndex, lastApplied,
                Role.LEADER, self, none, 0, progress, extensions);
    }

    RaftState withVotedFor(String candidate) {
        return Objects.equals(candidate, votedFor) ? this : new RaftState(currentTerm, candidate, log, commitIndex,
                lastApplied, role, leader, votes, unanswered, progress, extensions);
    }

    RaftState withVotes(Votes votes, long unanswered) {
        return votes == this.votes && unanswered == this.unanswered ? this : new RaftState(currentTerm, votedFor,
                log, commitIndex, lastApplied, role, leader, votes, unanswered, progress, extensions);
    }

    public RaftState withLog(Log log) {
        return log == this.log ? this : new RaftState(currentTerm, votedFor, log, commitIndex,
                lastApplied, role, leader, votes, unanswered, progress, extensions);
    }

    /**
     * Returns this state with commitIndex and lastApplied advanced to {@code index} (Figure 2, "All servers"). Never
     * decreases either index.
     */
    RaftState withCommitIndex(long index) {
        return index <= commitIndex ? this : new RaftState(currentTerm, votedFor, log, index,
                Math.max(index, lastApplied), role, leader, votes, unanswered, progress, extensions);
    }

    RaftState withUnanswered(long unanswered) {
        return withProgress(progress, unanswered);
    }

    RaftState withProgress(Progress progress) {
        return withProgress(progress, unanswered);
    }

    RaftState withProgress(Progress progress, long unanswered) {
        return progress == this.progress && unanswered == this.unanswered ? this : new RaftState(currentTerm,
                votedFor, log, commitIndex, lastApplied, role, leader, votes, unanswered, progress, extensions);
    }

    RaftState withExtensions(ExtensionState extensions) {
        return extensions == this.extensions ? this : new RaftState(currentTerm, votedFor, log, commitIndex,
                lastApplied, role, leader, votes, unanswered, progress, extensions);
    }

    RaftState withLeadership(Leadership leadership) {
        return withExtensions(extensions.withLeadership(leadership));
    }

    /** Returns a hash code that is stable across JVMs, which records with enum components do not guarantee. */
    @Override
    public int hashCode() {
        int hash = Long.hashCode(currentTerm);
        hash = 31 * hash + Objects.hashCode(votedFor);
        hash = 31 * hash + log.hashCode();
        hash = 31 * hash + Long.hashCode(commitIndex);
        hash = 31 * hash + Long.hashCode(lastApplied);
        hash = 31 * hash + role.ordinal();
        hash = 31 * hash + Objects.hashCode(leader);
        hash = 31 * hash + votes.hashCode();
        hash = 31 * hash + Long.hashCode(unanswered);
        return 31 * hash + progress.hashCode() + extensions.hashCode();
    }

    /** Returns the state as a single line, without the fields that the server's role does not use. */
    @Override
    public String toString() {
        return role + "{term=" + currentTerm
                + " votedFor=" + (votedFor == null ? "none" : votedFor)
                + " leader=" + (leader == null ? "none" : leader)
                + " log=" + log + " commitIndex=" + commitIndex + " lastApplied=" + lastApplied
                + (role == Role.CANDIDATE || role == Role.PRE_CANDIDATE ? " votes=" + votes : "")
                + (role == Role.LEADER ? " progress=" + progress : "") + extensions + "}";
    }
}
