package dev.heddle.raft.storage;

import dev.heddle.raft.log.Log;

/** The persistent state that a server reads at startup. {@code votedFor} is null if the server had not voted. */
public record Recovered(long currentTerm, String votedFor, Log log) {

    /** Returns the state recovered from empty storage. */
    public static Recovered nothing() {
        return new Recovered(0, null, Log.empty());
    }

    /** Returns this state with the journal record applied. */
    public Recovered and(JournalRecord record) {
        if (record instanceof TermAndVote vote) {
            return new Recovered(vote.term(), vote.votedFor(), log);
        }
        if (record instanceof Appended appended) {
            return new Recovered(currentTerm, votedFor, log.appendAll(appended.entries(), 0));
        }
        if (record instanceof SnapshotTaken taken) {
            return new Recovered(currentTerm, votedFor, log.startingWith(taken.snapshot()));
        }
        return new Recovered(currentTerm, votedFor, log.truncateFrom(((Truncated) record).fromIndex()));
    }
}
