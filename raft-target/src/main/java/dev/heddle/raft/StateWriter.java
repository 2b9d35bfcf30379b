package dev.heddle.raft;

import dev.heddle.raft.log.Log;
import dev.heddle.raft.log.Snapshot;
import dev.heddle.raft.storage.Appended;
import dev.heddle.raft.storage.SnapshotTaken;
import dev.heddle.raft.storage.Storage;
import dev.heddle.raft.storage.TermAndVote;
import dev.heddle.raft.storage.Truncated;
import java.util.Objects;

/** Writes a step's changes to stable storage. */
final class StateWriter {

    private StateWriter() {}

    /**
     * Writes the changes to term, vote and log, with term and vote in one record, and syncs if there were any
     * changes.
     */
    static void writeAndSync(RaftState before, RaftState after, Storage storage) {
        boolean voteChanged = before.currentTerm() != after.currentTerm()
                || !Objects.equals(before.votedFor(), after.votedFor());
        if (voteChanged) {
            storage.write(new TermAndVote(after.currentTerm(), after.votedFor()));
        }
        boolean logChanged = before.log() != after.log() && writeLog(before.log(), after.log(), storage);
        if (voteChanged || logChanged) {
            storage.sync();
        }
    }

    /**
     * Writes the snapshot before the entries after it, so that a crash between the writes loses no acknowledged
     * entry.
     */
    private static boolean writeLog(Log before, Log after, Storage storage) {
        Snapshot snapshot = after.snapshot();
        if (snapshot == null || snapshot.equals(before.snapshot())) {
            return writeEntries(before, after, storage);
        }
        Log agreed = before;
        if (!before.matches(snapshot.lastIndex(), snapshot.lastTerm())) {
            agreed = before.truncateFrom(snapshot.lastIndex());
            if (agreed != before) {
                storage.write(new Truncated(snapshot.lastIndex()));
            }
        }
        storage.write(new SnapshotTaken(snapshot));
        writeEntries(agreed.startingWith(snapshot), after, storage);
        return true;
    }

    private static boolean writeEntries(Log before, Log after, Storage storage) {
        long common = before.commonPrefix(after);
        if (common < before.lastIndex()) {
            storage.write(new Truncated(common + 1));
        }
        if (common < after.lastIndex()) {
            storage.write(new Appended(after.entriesFrom(common + 1, Integer.MAX_VALUE)));
        }
        return common < before.lastIndex() || common < after.lastIndex();
    }
}
