package dev.heddle.raft.storage;

import dev.heddle.raft.log.Snapshot;

/**
 * A snapshot that replaces all entries up to {@code snapshot.lastIndex()}; later entries are kept. If the log
 * conflicts with the snapshot, a {@link Truncated} precedes this record.
 */
public record SnapshotTaken(Snapshot snapshot) implements JournalRecord {}
