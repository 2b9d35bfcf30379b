package dev.heddle.raft;

import dev.heddle.raft.log.Entries;

/**
 * A leader's request to replicate entries, or a heartbeat if there are no entries (§5.3, §5.2). {@code prevLogIndex}
 * and {@code prevLogTerm} identify the entry that immediately precedes the new entries.
 *
 * @param round the heartbeat round that the reply will confirm (thesis §6.4), or 0 if no confirmation is needed
 */
public record AppendEntries(long term, String leader, long prevLogIndex, long prevLogTerm, Entries entries,
        long leaderCommit, long round) implements RaftMessage {

    /** Creates a request without a heartbeat round. */
    public AppendEntries(
            long term, String leader, long prevLogIndex, long prevLogTerm, Entries entries, long leaderCommit) {
        this(term, leader, prevLogIndex, prevLogTerm, entries, leaderCommit, 0);
    }

    /** Returns the index up to which a follower that accepts this request matches the leader's log. */
    public long lastNewIndex() {
        return prevLogIndex + entries.size();
    }

    @Override
    public String from() {
        return leader;
    }

    @Override
    public String toString() {
        return "AppendEntries{term=" + term + " leader=" + leader
                + " prevLogIndex=" + prevLogIndex + " prevLogTerm=" + prevLogTerm
                + " entries=" + entries + " leaderCommit=" + leaderCommit
                + (round == 0 ? "" : " round=" + round) + "}";
    }
}
