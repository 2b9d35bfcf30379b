package dev.heddle.raft;

/**
 * The chunks of a leader's snapshot that a follower has received so far (§7).
 *
 * @param leaderTerm the term of the sending leader; the transfer restarts if the leader changes
 */
record IncomingSnapshot(long leaderTerm, long lastIndex, String data) {

    /** Returns true if the request carries a chunk of this snapshot. */
    boolean isOf(InstallSnapshot request) {
        return request.term() == leaderTerm && request.lastIndex() == lastIndex;
    }
}
