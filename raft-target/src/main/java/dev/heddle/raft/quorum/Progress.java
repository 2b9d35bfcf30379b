package dev.heddle.raft.quorum;

import java.util.Arrays;

/**
 * A leader's view of each server's log (Figure 2, volatile state on leaders): {@code nextIndex}, the next entry to
 * send; {@code matchIndex}, the last entry known to be replicated; and the offset of the next chunk for a server that
 * is being sent a snapshot (§7). Servers are numbered by their position in the cluster. Instances are immutable.
 */
public final class Progress {

    private static final int PER_SERVER = 3;

    /** The nextIndex, matchIndex and snapshotOffset of the first server, then those of the second, and so on. */
    private final long[] indexes;

    private Progress(long[] indexes) {
        this.indexes = indexes;
    }

    /** Returns a new leader's initial progress: all servers have this nextIndex and a matchIndex of 0. */
    public static Progress startingAt(long nextIndex, int servers) {
        long[] indexes = new long[PER_SERVER * servers];
        for (int i = 0; i < indexes.length; i += PER_SERVER) {
            indexes[i] = nextIndex;
        }
        return new Progress(indexes);
    }

    public int servers() {
        return indexes.length / PER_SERVER;
    }

    public long nextIndex(int server) {
        return indexes[PER_SERVER * server];
    }

    public long matchIndex(int server) {
        return indexes[PER_SERVER * server + 1];
    }

    public int snapshotOffset(int server) {
        return (int) indexes[PER_SERVER * server + 2];
    }

    /** Records that a server's log matches the leader's up to an index. Never decreases nextIndex or matchIndex. */
    public Progress acknowledged(int server, long matchIndex) {
        long next = Math.max(nextIndex(server), matchIndex + 1);
        long match = Math.max(matchIndex(server), matchIndex);
        return with(server, next, match);
    }

    /** Decrements nextIndex after a mismatch, keeping it above matchIndex. */
    public Progress backedUp(int server) {
        return backedUpTo(server, nextIndex(server) - 1);
    }

    /** Lowers nextIndex to {@code index} (by at least one) after a mismatch, keeping it above matchIndex. */
    public Progress backedUpTo(int server, long index) {
        long match = matchIndex(server);
        return with(server, Math.max(match + 1, Math.min(nextIndex(server) - 1, index)), match);
    }

    /** Records the offset of the next snapshot chunk that a server needs. */
    public Progress snapshotFrom(int server, int offset) {
        if (offset == snapshotOffset(server)) {
            return this;
        }
        long[] changed = indexes.clone();
        changed[PER_SERVER * server + 2] = offset;
        return new Progress(changed);
    }

    /** Resets all snapshot offsets, because the leader has a new snapshot. */
    public Progress withoutSnapshotOffsets() {
        Progress changed = this;
        for (int server = 0; server < servers(); server++) {
            changed = changed.snapshotFrom(server, 0);
        }
        return changed;
    }

    /** Returns each server's matchIndex by position, with the leader's own last index at its position. */
    public long[] matchIndexes(int leader, long leaderLastIndex) {
        long[] matches = new long[servers()];
        for (int server = 0; server < matches.length; server++) {
            matches[server] = server == leader ? leaderLastIndex : matchIndex(server);
        }
        return matches;
    }

    private Progress with(int server, long next, long match) {
        if (next == nextIndex(server) && match == matchIndex(server)) {
            return this;
        }
        long[] changed = indexes.clone();
        changed[PER_SERVER * server] = next;
        changed[PER_SERVER * server + 1] = match;
        return new Progress(changed);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Progress that && Arrays.equals(indexes, that.indexes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(indexes);
    }

    /**
     * Returns {@code next/match} for each server, as in {@code [3/2, 3/0]}; {@code 1/0@64} during a snapshot
     * transfer.
     */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("[");
        for (int server = 0; server < servers(); server++) {
            text.append(server == 0 ? "" : ", ").append(nextIndex(server)).append('/').append(matchIndex(server));
            if (snapshotOffset(server) > 0) {
                text.append('@').append(snapshotOffset(server));
            }
        }
        return text.append(']').toString();
    }
}
