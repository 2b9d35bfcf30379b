package dev.heddle.raft.storage;

/** A write to a server's durable state. Recovery replays these records in order. */
public sealed interface JournalRecord permits TermAndVote, Appended, Truncated, SnapshotTaken {}
