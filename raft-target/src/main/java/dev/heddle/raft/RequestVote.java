package dev.heddle.raft;

/** A candidate's request for a vote (§5.2, §5.4), with the index and term of its last log entry. */
public record RequestVote(long term, String candidate, long lastLogIndex, long lastLogTerm, Purpose purpose)
        implements RaftMessage {

    public enum Purpose {
        /** Requests a vote for an election in this term. */
        ELECTION("election"),
        /** Asks if an election in this term could succeed, without changing the receiver's state (thesis §9.6). */
        PRE_VOTE("pre-vote"),
        /**
         * Requests a vote during a leadership transfer. Servers handle this request even if they have recently heard
         * from a leader (thesis §3.10).
         */
        TRANSFER("transfer");

        private final String text;

        Purpose(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /** Creates a vote request for an ordinary election. */
    public RequestVote(long term, String candidate, long lastLogIndex, long lastLogTerm) {
        this(term, candidate, lastLogIndex, lastLogTerm, Purpose.ELECTION);
    }

    @Override
    public String from() {
        return candidate;
    }

    @Override
    public String toString() {
        return "RequestVote{term=" + term + " candidate=" + candidate
                + " lastLogIndex=" + lastLogIndex + " lastLogTerm=" + lastLogTerm
                + (purpose == Purpose.ELECTION ? "" : " purpose=" + purpose) + "}";
    }
}
