package dev.heddle.raft;

/**
 * An RPC request or reply between two servers, with the sender's name and term (§5.1). Equal messages have equal string
 * representations, which omit the fields of unused features.
 */
public sealed interface RaftMessage permits RequestVote, VoteReply, AppendEntries, AppendEntriesReply,
        InstallSnapshot, InstallSnapshotReply, TimeoutNow, PrivateMessage {

    /** Returns the sender's term at the time of sending. */
    long term();

    /** Returns the sender's name. */
    String from();
}
