package dev.heddle.raft.log;

import java.util.Objects;

/**
 * A snapshot that replaces the log up to an index (§7).
 *
 * @param lastIndex the last index that the snapshot covers, at least 1
 * @param lastTerm the term of the entry at that index
 * @param membership the latest membership up to that index
 * @param data the state machine and the client sessions, as text
 */
public record Snapshot(long lastIndex, long lastTerm, Membership membership, String data) {

    public Snapshot {
        Objects.requireNonNull(membership, "membership");
        Objects.requireNonNull(data, "data");
        if (lastIndex < 1 || lastTerm < 1) {
            throw new IllegalArgumentException("snapshot index and term must be positive, but got index " + lastIndex
                    + " and term " + lastTerm);
        }
    }
}
