package dev.heddle.raft;

import dev.heddle.raft.AppendEntriesReply.Conflict;
import dev.heddle.raft.log.Log;

/** Replication on a follower (Figure 2, AppendEntries; §5.3). */
final class FollowerReplication {

    private final String self;
    private final boolean fastBackup;
    private final Rules rules;
    private final Terms terms;

    FollowerReplication(RaftSetup setup, Terms terms) {
        this.self = setup.self();
        this.fastBackup = setup.features().fastBackup();
        this.rules = setup.rules();
        this.terms = terms;
    }

    /**
     * Handles AppendEntries (Figure 2): checks the previous entry, merges the new ones and advances the commit index.
     */
    RaftState appendEntries(RaftState before, AppendEntries request, long nowNanos, Effects effects) {
        if (request.term() < before.currentTerm()) {
            return rules.answersStaleLeader()
                    ? refuse(before, request.leader(), Conflict.NONE, 0, effects) : before;
        }
        RaftState state = terms.recogniseLeader(before, request.leader(), nowNanos, effects);
        if (!rules.hasPreviousEntry(state.log(), request.prevLogIndex(), request.prevLogTerm())) {
            Conflict conflict = fastBackup ? conflict(state.log(), request.prevLogIndex()) : Conflict.NONE;
            return refuse(state, request.leader(), conflict, request.round(), effects);
        }
        Log log = rules.merge(state.log(), request.prevLogIndex(), request.entries(), state.commitIndex());
        long lastNewIndex = request.lastNewIndex();
        effects.send(request.leader(), new AppendEntriesReply(
                state.currentTerm(), self, true, lastNewIndex, Conflict.NONE, request.round()));
        long commitIndex = rules.followerCommitIndex(request.leaderCommit(), lastNewIndex);
        return state.withLog(log).withCommitIndex(Math.min(commitIndex, log.lastIndex()));
    }

    /**
     * Rejects an AppendEntries request. If the request has a stale term, {@code round} must be 0: its sender may have
     * been re-elected in the current term and would take the old round as confirmation of a new one.
     */
    private RaftState refuse(RaftState state, String leader, Conflict conflict, long round, Effects effects) {
        effects.send(leader, new AppendEntriesReply(state.currentTerm(), self, false, 0, conflict, round));
        return state;
    }

    /** Returns the term of the conflicting entry and the first index of that term (§5.3). */
    private static Conflict conflict(Log log, long index) {
        if (index > log.lastIndex()) {
            return new Conflict(0, log.lastIndex() + 1);
        }
        long term = log.termAt(index);
        long first = index;
        while (first > log.baseIndex() + 1 && log.termAt(first - 1) == term) {
            first--;
        }
        return new Conflict(term, first);
    }
}
