package dev.heddle.raft;

import dev.heddle.raft.log.Membership;

/**
 * A leader's request that carries a chunk of its snapshot to a follower whose missing entries have been compacted (§7,
 * Figure 13).
 *
 * @param lastIndex the last index that the snapshot covers
 * @param lastTerm the term of the entry at that index
 * @param membership the membership at that index
 * @param offset the position of {@code data} in the snapshot's text
 * @param data the chunk
 * @param done true for the last chunk
 */
public record InstallSnapshot(long term, String leader, long lastIndex, long lastTerm, Membership membership,
        int offset, String data, boolean done) implements RaftMessage {

    @Override
    public String from() {
        return leader;
    }

    @Override
    public String toString() {
        return "InstallSnapshot{term=" + term + " leader=" + leader + " lastIndex=" + lastIndex
                + " lastTerm=" + lastTerm + " " + membership + " offset=" + offset + " data=" + data
                + " done=" + done + "}";
    }
}
