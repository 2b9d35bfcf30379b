package dev.heddle.raft.storage;

import dev.heddle.raft.log.Entries;

/** Entries that were appended to the end of the log. */
public record Appended(Entries entries) implements JournalRecord {}
