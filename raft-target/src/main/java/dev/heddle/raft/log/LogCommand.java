package dev.heddle.raft.log;

/** The content of a log entry: a client's command, a membership configuration, or a no-op. */
public sealed interface LogCommand permits ClientCommand, Membership, NoOp {}
