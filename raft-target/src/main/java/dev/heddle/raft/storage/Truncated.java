package dev.heddle.raft.storage;

/** The removal of the entry at {@code fromIndex} and all later entries from the log. */
public record Truncated(long fromIndex) implements JournalRecord {}
