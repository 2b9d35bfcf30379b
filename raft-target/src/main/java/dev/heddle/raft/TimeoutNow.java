package dev.heddle.raft;

/** A leader's request that the receiver start an election immediately (thesis §3.10). */
public record TimeoutNow(long term, String leader) implements RaftMessage {

    @Override
    public String from() {
        return leader;
    }

    @Override
    public String toString() {
        return "TimeoutNow{term=" + term + " leader=" + leader + "}";
    }
}
