package dev.heddle.raft;

/**
 * A follower's reply to {@link AppendEntries} (§5.3). On success, {@code matchIndex} is the last index at which the
 * follower's log is known to equal the leader's; otherwise it is 0.
 *
 * @param conflict a hint for fast backup if the request is rejected, or {@link Conflict#NONE}
 * @param round the heartbeat round of the request
 */
public record AppendEntriesReply(
        long term, String follower, boolean success, long matchIndex, Conflict conflict, long round)
        implements RaftMessage {

    /**
     * A hint that lets the leader skip all conflicting entries of a term at once (§5.3).
     *
     * @param term the term of the follower's entry at {@code prevLogIndex}, or 0 if its log is too short
     * @param index the follower's first index of that term, or its last index + 1 if its log is too short
     */
    public record Conflict(long term, long index) {

        /** No hint. */
        public static final Conflict NONE = new Conflict(0, 0);
    }

    /** Creates a reply without a conflict hint or a heartbeat round. */
    public AppendEntriesReply(long term, String follower, boolean success, long matchIndex) {
        this(term, follower, success, matchIndex, Conflict.NONE, 0);
    }

    @Override
    public String from() {
        return follower;
    }

    @Override
    public String toString() {
        return "AppendEntriesReply{term=" + term + " follower=" + follower
                + " success=" + success + " matchIndex=" + matchIndex
                + (conflict.index == 0 ? "" : " conflictTerm=" + conflict.term + " conflictIndex=" + conflict.index)
                + (round == 0 ? "" : " round=" + round) + "}";
    }
}
