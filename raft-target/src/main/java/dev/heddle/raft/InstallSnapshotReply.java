package dev.heddle.raft;

/**
 * A follower's reply to {@link InstallSnapshot}.
 *
 * @param lastIndex the last index that the snapshot covers
 * @param installed true if the follower's log now contains everything that the snapshot covers
 * @param nextOffset the offset of the next missing chunk; 0 after installation
 */
public record InstallSnapshotReply(long term, String follower, long lastIndex, boolean installed, int nextOffset)
        implements RaftMessage {

    @Override
    public String from() {
        return follower;
    }

    @Override
    public String toString() {
        return "InstallSnapshotReply{term=" + term + " follower=" + follower + " lastIndex=" + lastIndex
                + " installed=" + installed + " nextOffset=" + nextOffset + "}";
    }
}
