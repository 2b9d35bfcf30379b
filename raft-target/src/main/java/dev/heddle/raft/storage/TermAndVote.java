package dev.heddle.raft.storage;

/**
 * The server's current term and its vote in that term, or null. They are written as one record because a crash
 * between two writes could allow a second vote in the same term (§5.2).
 */
public record TermAndVote(long term, String votedFor) implements JournalRecord {}
